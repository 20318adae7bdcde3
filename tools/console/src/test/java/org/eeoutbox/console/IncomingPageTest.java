package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.console.Client.Reply;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.IncomingStatus.Partition;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class IncomingPageTest extends EmbeddedConsole {

    private static final Optional<Instant> SINCE = Optional.of(Instant.parse("2030-01-02T03:04:05Z"));

    static IncomingStatus kafka(String channel, double... lags) {
        Map<Partition, Double> partitions = new HashMap<>();
        for (int i = 0; i < lags.length; i++) {
            partitions.put(new Partition("t", i), lags[i]);
        }
        return new IncomingStatus(channel, State.RECEIVING, SINCE, "consumes", false, false, partitions, 0, 0);
    }

    @Test
    void aLagIsRightOrUnknown() {
        receive(kafka("behind", 3, 4), kafka("current", 0), kafka("partly", 5, Double.NaN), kafka("queue"));

        assertThat(VIEWER.get("")
                        .html()
                        .select("[aria-label=Incoming channels] tbody tr")
                        .eachText())
                .containsExactly(
                        "behind receiving 2030-01-02 03:04:05 7 consumes Lag of t-0: 3, t-1: 4",
                        "current receiving 2030-01-02 03:04:05 0 consumes Lag of t-0: 0",
                        "partly receiving 2030-01-02 03:04:05 unknown consumes Lag of t-0: 5, t-1: unknown",
                        "queue receiving 2030-01-02 03:04:05 unknown consumes");
    }

    @Test
    void aDisabledChannelAndALossGetNotices() {
        receive(
                IncomingStatus.withoutEvidence(Tables.MARKUP, State.DISABLED, "It is off."),
                new IncomingStatus("orders", State.NOT_RECEIVING, SINCE, Tables.MARKUP, false, false, Map.of(), 30, 0));

        Reply page = VIEWER.get("");
        assertThat(page.html().select(".notice").text())
                .contains(Tables.MARKUP + " is disabled on this node. It is off.")
                .containsOnlyOnce("The broker deleted up to")
                .contains("30 records before orders had read them");
        assertThat(page.text()).contains("orders not receiving 2030-01-02 03:04:05 unknown " + Tables.MARKUP);
        assertThat(page.html().select("x-text")).isEmpty();
    }

    @Test
    void aChannelIsNotUpToDateWhileItsBrokerIsDownOrEventsArePending() {
        TABLES.postpone("running", "running");
        TABLES.addPending();
        stall(new StalledConsumer("orders", "Kafka is down.", Optional.empty(), Optional.empty()));

        assertThat(VIEWER.get("").html().select(".channel, .diagnosis").text())
                .contains("failing on this node")
                .doesNotContain("up to date", " ok ");

        letTheNodePublish();
        assertThat(VIEWER.get("").html().select(".channel, .diagnosis").text())
                .contains("Events are in slow calls")
                .doesNotContain("up to date");
    }
}
