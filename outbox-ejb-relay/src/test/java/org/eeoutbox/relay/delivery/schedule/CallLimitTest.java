package org.eeoutbox.relay.delivery.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestCalls;
import org.eeoutbox.relay.delivery.schedule.PoolReserve.Room;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Billing's calls on a channel with a concurrency of two, and four spare threads. */
class CallLimitTest {

    private static final long SLOW_AFTER = Duration.ofSeconds(5).toNanos();

    private record Terms(String tenant, boolean usesDefaultPool, boolean isSuspect, boolean followsSlowFailure)
            implements CallTerms {}

    private static final Terms EVENT = new Terms("a", true, false, false);
    private static final Terms COPY = new Terms("a", true, true, false);
    private static final Terms AFTER_FAILURE = new Terms("a", true, true, true);

    private final List<Run> runs = new ArrayList<>();
    private final CallThreads threads = new CallThreads(2, 4, 2, Thread::new);
    private long now;
    private int size = 100;
    private final PoolReserve pool = new PoolReserve(wanted -> Math.min(wanted, size - runs.size()), () -> now);
    private final CallLimit limit = new CallLimit(
            TestSettings.of(OnFailure.PARK, OptionalInt.empty(), Duration.ofNanos(SLOW_AFTER), 4, Optional.empty()),
            threads,
            pool,
            new LogLimiter(() -> now));

    @AfterEach
    void clearInterrupt() {
        Thread.interrupted();
    }

    private boolean hasRoom(String consumer, Terms terms) {
        limit.countConnections();
        return limit.room(consumer, terms, runs, now) == Room.ENOUGH;
    }

    /** Begins calls for as long as there is room, and returns their number. Each leaves the channel's threads at once. */
    private int fill(Terms terms) {
        int begun = 0;
        for (; begun < 50 && hasRoom("billing", terms); begun++) {
            Run run = new Run(null, Thread.currentThread(), now);
            runs.add(run);
            run.begin(TestCalls.of("1"), terms, now);
            run.slow = true;
            run.callIsSlow = true;
            run.apart = terms.isSuspect();
            threads.addSlow(1);
            limit.count(run, runs);
            limit.count(run, runs);
        }
        return begun;
    }

    @Test
    void aSuspectGetsConcurrencyFurtherCallsWheneverTheLastOnesHaveBecomeSlow() {
        List<Integer> begun = new ArrayList<>();
        for (int round = 0; round < 4; round++) {
            begun.add(fill(COPY));
            now += SLOW_AFTER;
        }

        assertThat(begun).containsExactly(2, 2, 2, 0);
        assertThat(hasRoom("shipping", COPY)).isTrue();
    }

    @Test
    void afterASlowFailureItGetsOneMoreUntilCallsHaveTimedOut() {
        assertThat(fill(AFTER_FAILURE)).isEqualTo(2);
        now += SLOW_AFTER;
        assertThat(fill(AFTER_FAILURE)).isOne();
        now += SLOW_AFTER;
        runs.get(0).abandoned = true;
        assertThat(fill(AFTER_FAILURE))
                .as("while a call that was left behind is within its timeout")
                .isZero();

        runs.get(0).interrupt(now);

        assertThat(fill(AFTER_FAILURE)).isOne();
    }

    @Test
    void slowCopiesLeaveRoomForNewEventsAndForOtherTenants() {
        for (int round = 0; round < 4; round++) {
            fill(COPY);
            now += SLOW_AFTER;
        }

        assertThat(hasRoom("billing", EVENT)).isTrue();
        assertThat(fill(new Terms("b", true, true, false))).isOne();
        assertThat(fill(new Terms("c", true, false, false))).isOne();
        assertThat(hasRoom("billing", new Terms("d", true, false, false))).isFalse();
    }

    @Test
    void onlyCallsBeyondTheConcurrencyNeedRoomInThePool() {
        size = 2;

        assertThat(fill(EVENT)).isEqualTo(2);
        assertThat(hasRoom("shipping", EVENT)).isTrue();
    }

    @Test
    void anotherTenantMayUseHalfOfTheReserveAndAnotherStoreNeedsNone() {
        size = 5;
        assertThat(fill(EVENT)).isEqualTo(3);

        assertThat(fill(new Terms("b", true, false, false))).isOne();
        assertThat(hasRoom("billing", new Terms("c", true, false, false))).isFalse();
        assertThat(hasRoom("billing", new Terms("d", false, false, false))).isTrue();
    }

    @Test
    void aConsumerThatIsCalledAfterASlowOneIsNotSlowItself() {
        size = 2;
        fill(EVENT);

        for (Run run : runs) {
            Call slow = run.call().orElseThrow();
            run.begin(new Call("orders", "shipping", "on", slow.event(), slow.outcome(), slow.body()), EVENT, now);
        }

        assertThat(hasRoom("shipping", EVENT)).isTrue();
    }

    @Test
    void aCallThatEndsReturnsItsConnectionOnce() {
        size = 5;
        fill(EVENT);
        Run ended = runs.remove(0);

        limit.release(ended);
        limit.release(ended);

        assertThat(fill(EVENT)).isOne();
    }
}
