package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.relay.RelayStatus.Channel;
import org.eeoutbox.internal.relay.RelayStatus.Sample;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The overview of 20 channels, of which the last in the alphabet has a sick consumer. */
@Tag("smoke")
class ManyChannelsTest extends EmbeddedConsole {

    private static final List<String> CHANNELS = ConsoleRoute.names(
            "accounts addresses baskets campaigns catalog coupons customers"
                    + " deliveries inventory invoices loyalty mails orders payments prices refunds returns reviews suppliers warehouse");

    /** A channel's rate rises with its place in the alphabet, from 1 to 20 events a second at the last sample. */
    static void stageIncident() {
        TABLES.postpone("retry", "ConnectException");
        TABLES.quarantineUnordered(14);
        TABLES.park("warehouse@picking", "1");
        Map<String, Channel> relayed = new HashMap<>();
        for (String channel : CHANNELS) {
            TABLES.sql("INSERT INTO outbox_channel (channel, shards) VALUES (?, 1)", channel);
            relayed.put(channel, traffic(CHANNELS.indexOf(channel) + 1, 40));
        }
        TABLES.subscribe("warehouse", "picking", true);
        TABLES.subscribe("orders", "billing", false);
        relayed.put("warehouse@picking", traffic(0.4, 4_000));
        relay(relayed);
    }

    private static Channel traffic(double perSecond, int lagMillis) {
        Instant now = Instant.now();
        List<Sample> samples = new ArrayList<>();
        for (int age = 59; age >= 0; age--) {
            double wave = 1 + Math.sin(age * perSecond / 90) / 4;
            samples.add(new Sample(
                    now.minusSeconds(5L * age), perSecond * wave, Duration.ofMillis((long) (lagMillis * wave))));
        }
        return new Channel(Optional.empty(), samples, /* local= */ true);
    }

    @Test
    void failuresComeFirstThenPausesThenTheRestByName() {
        stageIncident();
        TABLES.sql("UPDATE outbox_channel SET paused_since = NOW() WHERE channel = 'prices'");

        assertThat(VIEWER.get("").html().select(".channel th").eachText())
                .hasSize(20)
                .startsWith("warehouse", "prices", "accounts", "addresses");
    }

    @Test
    void onlyTheSickChannelHasExplanations() {
        stageIncident();

        List<String> states = VIEWER.get("").html().select(".channels .state").eachText();

        assertThat(states.get(1)).isEqualTo("degraded");
        assertThat(VIEWER.get("").html().select(".diagnosis").eachText())
                .satisfiesExactly(
                        channel -> assertThat(channel).contains("'picking' needs attention"),
                        consumer -> assertThat(consumer).startsWith("14 events are quarantined"));
        assertThat(states.subList(2, states.size())).containsOnly("ok", "registered");
    }

    @Test
    void aBacklogIsExplainedBeforeItsChannelLags() {
        stageIncident();
        TABLES.addPending();
        TABLES.sql("UPDATE outbox_event SET channel = 'mails', occurred_at = DATEADD(SECOND, -15, NOW())");

        assertThat(VIEWER.get("").html().select(".channels tbody").get(1).text())
                .startsWith("mails")
                .contains(" behind.");
    }
}
