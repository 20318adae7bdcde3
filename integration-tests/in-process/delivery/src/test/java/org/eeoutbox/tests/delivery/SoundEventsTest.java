package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.CALLS;
import static org.eeoutbox.tests.delivery.SickConsumers.RUNNING;
import static org.eeoutbox.tests.delivery.SickConsumers.aggregates;
import static org.eeoutbox.tests.delivery.SickConsumers.billed;
import static org.eeoutbox.tests.delivery.SickConsumers.events;
import static org.eeoutbox.tests.delivery.SickConsumers.log;
import static org.eeoutbox.tests.delivery.SickConsumers.shipped;

import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What protects the others from a sick consumer must not stop or change that consumer's own sound events. A minute here stands for a
 * second of the defaults, so that only the test makes a call slow.
 */
@OutboxTest(
        beans = SickConsumers.class,
        config = {
            SickConsumers.CHANNELS,
            "outbox.attempts.min-delay=1h",
            "outbox.consumer.slow-after=5min",
            "outbox.consumer.refunds.attempts.max=1",
            "outbox.consumer.timeout=60min",
            "outbox.consumer.orders.concurrency=2",
            "outbox.consumer.returns.concurrency=2"
        })
@Tag("full")
class SoundEventsTest extends SickConsumerCase {

    private static final Duration SLOW_AFTER = Duration.ofMinutes(5);

    private void assertBilled(String channel, int count) {
        List<String> sound = aggregates("sound", count);
        fire(channel, sound, 1);
        eventually().untilAsserted(() -> assertThat(billed()).containsAll(events(sound, 1)));
    }

    /** Lets events hang until they are slow, two at a time. */
    private void hang(String channel, int count) {
        fire(channel, aggregates("hanging", count), 1);
        for (int calls = 2; calls <= count + 1; calls += 2) {
            int expected = Math.min(calls, count);
            eventually().until(() -> answer.getQueueLength() == expected);
            nodes.advance(SLOW_AFTER);
        }
    }

    @ParameterizedTest
    @CsvSource({"orders, 3", "returns, 4", "returns, 6"})
    void hangingCallsAndASlowFailureStopNoOtherEvent(String channel, int hanging) {
        SickConsumers.service = (event, metadata) -> {
            if (event.startsWith("hanging")) {
                answer.acquire();
            } else if (event.equals("failing1")) {
                nodes.advance(Duration.ofMillis(1_500));
                throw new HttpTimeoutException("request timed out");
            }
        };
        nodes.start();
        hang(channel, hanging);
        fire(channel, List.of("failing"), 1);
        eventually().until(() -> !log("OUTBOX-323").isEmpty());

        assertBilled(channel, 20);
        assertThat(answer.getQueueLength()).isEqualTo(hanging);
    }

    @Test
    void anImportThatAWorkingServiceRejectsStopsNoOtherEvent() {
        SickConsumers.service = (event, metadata) -> {
            if (event.startsWith("imported")) {
                throw new IllegalStateException("No tax rate");
            }
        };
        nodes.start();
        List<String> imported = aggregates("imported", 100);
        fire("orders", imported, 1);
        awaitShipped(events(imported, 1));
        assertThat(log("OUTBOX-375")).hasSize(1);

        assertBilled("orders", 140);
    }

    @Test
    void retriesThatWaitForTheBreakerAreNotRewritten() {
        SickConsumers.service = (event, metadata) -> {
            throw new IllegalStateException("The tax service is down.");
        };
        nodes.start();
        List<String> all = aggregates("a", 40);
        fire("orders", all, 1);
        eventually()
                .until(() -> CALLS.containsAll(events(all, 1))
                        && waiting("id", "reason = 'retry'").size() == all.size());
        int calls = CALLS.size();
        Effects.update("UPDATE outbox_waiting SET error = 'untouched'");

        passTimeUntil(Duration.ofMillis(200), () -> CALLS.size() >= calls + 3);

        assertThat(waiting("id", "error = 'untouched'")).hasSizeGreaterThan(all.size() / 2);
    }

    @Test
    void readsThatStickForLongerThanTheTimeoutLeaveAThreadForTheRecovery() {
        SickConsumers.service = (event, metadata) -> answer.acquireUninterruptibly();
        Nodes.Node node = nodes.start();
        fire("returns", aggregates("stuck", 20), 1);
        eventually().until(() -> answer.getQueueLength() == 2);
        for (int minute = 0; minute < 65; minute += 5) {
            nodes.advance(SLOW_AFTER);
            node.awaitWatchdog();
        }

        SickConsumers.service = (event, metadata) -> {};
        List<String> sound = aggregates("sound", 40);
        fire("returns", sound, 1);

        passTimeUntil(Duration.ofSeconds(30), () -> billed().containsAll(events(sound, 1)));
        assertThat(answer.getQueueLength()).isLessThanOrEqualTo(8);
    }

    @Test
    void eventsThatFailOnceSlowlyGetTheirSecondCall() {
        SickConsumers.service = (event, metadata) -> {
            if (Collections.frequency(CALLS, event) == 1) {
                nodes.advance(Duration.ofMillis(1_200));
                throw new HttpTimeoutException("request timed out");
            }
        };
        nodes.start();
        List<String> all = aggregates("a", 8);
        fire("refunds", all, 1);

        eventually().until(() -> billed().size() + outbox.quarantined().size() == all.size());
        assertDrained(all, 1);
        assertThat(CALLS).hasSize(2 * all.size());
    }

    /** Diverts billing by one slow call, parks the first events of some aggregates, and lets that call succeed. */
    private void divertAndRecover(List<String> parked, SickConsumers.Service afterwards) {
        String hold = "UPDATE outbox_channel SET paused_since = %s WHERE channel = 'refunds@billing'";
        SickConsumers.service = (event, metadata) -> answer.acquire();
        fire("refunds", List.of("slow"), 1);
        eventually().until(answer::hasQueuedThreads);
        Effects.update(hold.formatted("CURRENT_TIMESTAMP"));
        nodes.advance(SLOW_AFTER);
        awaitShipped(List.of("slow1"));
        fire("refunds", parked, 1);
        awaitShipped(events(parked, 1));
        SickConsumers.service = afterwards;
        answer.release();
        eventually().until(() -> !log("OUTBOX-374").isEmpty());
        Effects.update(hold.formatted("NULL"));
    }

    @Test
    void aNewEventAndACopyShareTheConcurrency() {
        nodes.start();
        divertAndRecover(List.of("parked"), (event, metadata) -> answer.acquire());
        eventually().until(answer::hasQueuedThreads);

        fire("refunds", List.of("new"), 1);
        eventually()
                .until(() -> !waiting("id", "aggregateid = 'new' AND reason = 'running'")
                        .isEmpty());

        assertThat(RUNNING).hasValue(1);
        assertThat(shipped()).as("the later consumer").doesNotContain("new1");
        recover();
        assertDrained(List.of("slow", "parked", "new"), 1);
    }

    @Test
    void theConsumersKeepTheirOrderAfterASlowSuccess() {
        nodes.start();
        divertAndRecover(List.of(), (event, metadata) -> {});

        fire("refunds", List.of("next"), 1);

        assertDrained(List.of("slow", "next"), 1);
        assertThat(Effects.all()).endsWith("billed next1", "shipped next1");
    }

    @Test
    void catchingUpStartsNoThreadForEachEvent() {
        nodes.start();
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        List<String> parked = aggregates("a", 100);
        divertAndRecover(parked, (event, metadata) -> {
            threads.add(Thread.currentThread());
            // A call that runs apart gives the scheduler time to replace its thread.
            LockSupport.parkNanos(Duration.ofMillis(25).toNanos());
        });

        eventually().until(() -> billed().size() > parked.size());

        assertThat(threads).hasSizeLessThan(parked.size() / 5);
    }
}
