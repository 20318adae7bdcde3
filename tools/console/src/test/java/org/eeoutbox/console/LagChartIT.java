package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.relay.RelayStatus.Channel;
import org.eeoutbox.internal.relay.RelayStatus.Sample;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The lag chart of a channel that has published two events in five minutes. Needs Chromium, like {@link PayaraIT}. */
@NullMarked
class LagChartIT extends EmbeddedConsole {

    @AutoClose
    private final Browser browser = new Browser();

    @Test
    void eachMeasurementIsABarAndNothingIsDrawnBetweenThem() throws IOException {
        TABLES.sql("DELETE FROM outbox_waiting");
        TABLES.sql("INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 1)");
        Map<Integer, Integer> lagMillis = Map.of(20, 40, 40, 24);
        Instant now = Instant.now();
        List<Sample> samples = new ArrayList<>();
        for (int index = 0; index < 60; index++) {
            int lag = lagMillis.getOrDefault(index, 0);
            samples.add(new Sample(now.minusSeconds(5L * (59 - index)), lag == 0 ? 0 : 0.2, Duration.ofMillis(lag)));
        }
        relay(Map.of("orders", new Channel(Optional.empty(), samples, /* local= */ true)));
        browser.logIn(BASE, "operator", Client.PASSWORD);
        browser.strings("[document.getElementById('refresh').checked = false]");
        browser.check("low-traffic");

        assertThat(browser.strings("""
                        (chart => [...chart.data[0].keys()].filter(index => {
                          const x = chart.valToPos(chart.data[0][index], 'x', true);
                          const y = chart.valToPos(0.012, 'y', true);
                          const [red, , blue, alpha] = chart.ctx.getImageData(x, y, 1, 1).data;
                          return alpha > 100 && blue - red > 100;
                        }))(charts.get('lag').chart)
                        """))
                .as("The samples that have the channel's colour at 12 ms")
                .containsExactly("20", "40");
        assertThat(browser.strings("charts.get('lag').chart.axes[1]._values")).contains("0", "20 ms");
    }
}
