package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.SickConsumers.CALLS;
import static org.eeoutbox.tests.delivery.SickConsumers.RUNNING;
import static org.eeoutbox.tests.delivery.SickConsumers.aggregates;
import static org.eeoutbox.tests.delivery.SickConsumers.billed;
import static org.eeoutbox.tests.delivery.SickConsumers.events;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The relay's two workers may each have one event in flight, which is fewer than the calls that hang. */
@OutboxTest(
        beans = SickConsumers.class,
        config = {
            SickConsumers.CHANNELS,
            "outbox.relay.batch-size=1",
            "outbox.consumer.refunds.on-failure=retry",
            "outbox.consumer.timeout=off",
            "outbox.consumer.refunds.concurrency=2"
        })
@Tag("smoke")
class SmallRelayBatchTest extends SickConsumerCase {

    private static final Duration SLOW_AFTER = Duration.ofSeconds(5);

    @Test
    void theHangingCallsOfADivertedConsumerDoNotHoldBackItsOtherParkedEvents() {
        nodes.start();
        SickConsumers.service = (event, metadata) -> {
            if (event.startsWith("hanging")) {
                answer.acquireUninterruptibly();
            }
        };
        List<String> hanging = aggregates("hanging", 6);
        fire("orders", hanging, 1);
        passTimeUntil(SLOW_AFTER, () -> RUNNING.get() == hanging.size());

        List<String> healthy = aggregates("healthy", 5);
        fire("orders", healthy, 1);
        passTimeUntil(SLOW_AFTER, () -> billed().size() == healthy.size());

        assertThat(billed()).containsExactlyInAnyOrderElementsOf(events(healthy, 1));
        awaitShipped(events(healthy, 1));
        recover();
        assertDrained(Stream.concat(hanging.stream(), healthy.stream()).toList(), 1);
        assertThat(CALLS).doesNotHaveDuplicates();
    }

    @Test
    void withoutParkingTheBatchSizeAlsoLimitsSlowCalls() {
        Nodes.Node node = nodes.start();
        AtomicInteger most = new AtomicInteger();
        SickConsumers.service = (event, metadata) -> {
            most.accumulateAndGet(RUNNING.get(), Math::max);
            answer.acquire();
        };
        List<String> all = aggregates("a", 6);
        fire("refunds", all, 1);
        // Their claims have ended, so only the batch size keeps the workers from claiming again.
        passTimeUntil(SLOW_AFTER, () -> waiting("id", "reason = 'running'").size() >= 2);
        for (int round = 0; round < 3; round++) {
            nodes.advance(SLOW_AFTER);
            node.awaitWatchdog();
        }

        recover();
        assertDrained(all, 1);
        assertThat(most).hasValue(2);
    }
}
