package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.aggregates;
import static org.eeoutbox.tests.delivery.SickConsumers.billed;
import static org.eeoutbox.tests.delivery.SickConsumers.log;

import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The circuit breaker beside a diversion. A call becomes slow only when the test lets five minutes pass. */
@OutboxTest(
        beans = SickConsumers.class,
        config = {
            SickConsumers.CHANNELS,
            "outbox.attempts.min-delay=1h",
            "outbox.consumer.slow-after=5min",
            "outbox.consumer.timeout=off"
        })
@Tag("smoke")
class DivertedOutageTest extends SickConsumerCase {

    private static final Duration SLOW_AFTER = Duration.ofMinutes(5);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(10);

    @Test
    void aCallThatFailsAfterItsEventWasParkedCanOpenTheBreaker() {
        Semaphore timeouts = new Semaphore(0);
        SickConsumers.service = (event, metadata) -> {
            if (event.startsWith("slow")) {
                // The call with its copy waits until the end, so that it cannot open the breaker instead.
                SickConsumers.service = (copy, ofCopy) -> answer.acquire();
                timeouts.acquire();
            }
            throw new ConnectException("Connection failed");
        };
        nodes.start();
        List<String> quick = aggregates("quick", 5);
        fire("orders", quick, 1);
        eventually()
                .until(() -> waiting("id", "reason = 'retry' AND attempts = 1").size() == quick.size());
        fire("orders", List.of("slow"), 1);
        eventually().until(timeouts::hasQueuedThreads);
        nodes.advance(SLOW_AFTER);
        awaitShipped(List.of("slow1"));
        assertThat(log("OUTBOX-375")).isEmpty();

        timeouts.release();

        eventually().until(() -> log("OUTBOX-375").size() == 1);
        recover();
        passTimeUntil(PROBE_INTERVAL, () -> !billed().isEmpty());
        assertDrained(Stream.concat(quick.stream(), Stream.of("slow")).toList(), 1);
    }
}
