package org.eeoutbox.relay.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PollScheduleTest {

    private static final long SECOND = 1_000_000_000;
    private static final long IDLE = 200 * SECOND;

    private long now = Long.MAX_VALUE - SECOND;
    private final PollSchedule schedule = new PollSchedule(Duration.ofSeconds(1), () -> 0.25, now);

    private long secondsToNextPoll() {
        return -schedule.overdue(now, IDLE) / SECOND;
    }

    private long pollAfter(long seconds, Optional<Duration> nextDue) {
        now += seconds * SECOND;
        schedule.succeeded(now, nextDue);
        return secondsToNextPoll();
    }

    @Test
    void anEmptyStoreGoesStraightToTheIdleIntervalAtARandomOffset() {
        assertThat(secondsToNextPoll()).isZero();
        assertThat(pollAfter(0, Optional.empty())).isEqualTo(50);
        assertThat(pollAfter(50, Optional.empty())).isEqualTo(200);
    }

    @Test
    void theIntervalGrowsWithTheTimeSinceTheLastActivity() {
        schedule.active(now);
        assertThat(pollAfter(0, Optional.empty())).isOne();
        assertThat(pollAfter(40, Optional.empty())).isEqualTo(10);
        assertThat(pollAfter(4_000, Optional.empty())).isEqualTo(200);

        schedule.active(now);
        assertThat(secondsToNextPoll()).isOne();
    }

    @Test
    void aWaitingEventShortensTheIntervalButNotBelowTheHeartbeat() {
        assertThat(pollAfter(0, Optional.of(Duration.ofSeconds(7)))).isEqualTo(7);
        assertThat(pollAfter(7, Optional.of(Duration.ZERO))).isOne();
        assertThat(pollAfter(1, Optional.of(Duration.ofDays(1_000_000)))).isEqualTo(200);
    }

    @Test
    void aFailingStoreIsRetriedWithinTenSeconds() {
        schedule.failed(now);
        assertThat(secondsToNextPoll()).isOne();

        now += 3_600 * SECOND;
        schedule.failed(now);
        assertThat(secondsToNextPoll()).isEqualTo(10);
        assertThat(pollAfter(10, Optional.empty())).isEqualTo(50);
    }

    @Test
    void aCommitPutsANewStoreAheadOfThoseThatHaveWaitedLonger() {
        PollSchedule older = new PollSchedule(Duration.ofSeconds(1), () -> 0, now - 60 * SECOND);
        schedule.active(now);

        assertThat(schedule.overdue(now, IDLE)).isGreaterThan(older.overdue(now, IDLE));
    }

    @ParameterizedTest
    @CsvSource({"3, , 10", "200, , 200", "5000, , 600", "200, PT2S, 2"})
    void theIdleIntervalFollowsTheNumberOfStoresUnlessItIsSet(int stores, Duration set, long seconds) {
        StoreRuntime runtime =
                new StoreRuntime(Thread::new, () -> now, Duration.ZERO, Optional.ofNullable(set), Duration.ZERO);

        assertThat(runtime.idleNanos(stores)).isEqualTo(seconds * SECOND);
    }
}
