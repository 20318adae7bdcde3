package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.aggregates;
import static org.eeoutbox.tests.delivery.SickConsumers.log;

import java.time.Duration;
import java.util.List;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an operator sees once all of billing's threads are in reads that ignore the interrupt. */
@Tag("smoke")
@OutboxTest(
        beans = SickConsumers.class,
        config = {
            SickConsumers.CHANNELS,
            "outbox.attempts.min-delay=1h",
            "outbox.consumer.spare-threads=2",
            "outbox.consumer.slow-after=5min",
            "outbox.consumer.timeout=off",
            "outbox.consumer.orders.timeout=60min",
            "outbox.consumer.returns.circuit-breaker=false",
            "outbox.consumer.refunds.on-failure=retry"
        })
class StoppedConsumerTest extends SickConsumerCase {

    private static final String REPORT = "by 3 calls that do not return. Restart the node";

    @ParameterizedTest
    @CsvSource({"orders, orders@billing", "returns, returns@billing", "refunds, refunds"})
    void statusNodeAndLogNameTheCallsAndTheRemedyUntilTheyReturn(String channel, String waitingIn) {
        SickConsumers.service = (event, metadata) -> answer.acquireUninterruptibly();
        Nodes.Node node = nodes.start();
        List<String> all = aggregates("a", 8);
        fire(channel, all, 1);
        eventually().until(answer::hasQueuedThreads);
        assertThat(node.status().consumers().stalled()).isEmpty();

        eventually().until(() -> {
            nodes.advance(Duration.ofSeconds(30));
            return answer.getQueueLength() == 3;
        });
        nodes.advance(Duration.ofMinutes(10));

        eventually().untilAsserted(() -> {
            assertThat(reason(waitingIn))
                    .contains("'billing' is stopped " + REPORT)
                    .doesNotContain("by themselves");
            assertThat(log("OUTBOX-378")).singleElement().asString().contains("'billing'", REPORT);
        });
        assertThat(node.status().consumers().stalled())
                .map(StalledConsumer::reason)
                .singleElement()
                .asString()
                .contains(REPORT)
                .doesNotContain("shipping");

        recover();
        passTimeUntil(
                Duration.ofSeconds(1),
                () -> outbox.pending().isEmpty() && !log("OUTBOX-379").isEmpty());
        assertDrained(all, 1);
        assertThat(node.status().consumers().stalled()).isEmpty();
        assertThat(reason(waitingIn)).doesNotContain("stopped");
    }

    private String reason(String channel) {
        return beans.select(OperationsDatabase.class).get().inspectAs("viewer").overview().channels().stream()
                .filter(each -> each.name().equals(channel))
                .map(ChannelStatus::reason)
                .findFirst()
                .orElseThrow();
    }
}
