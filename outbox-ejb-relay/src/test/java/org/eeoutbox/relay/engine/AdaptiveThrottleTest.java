package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates, in steps of a millisecond, an endless backlog and an application whose commits the drain slows down. */
class AdaptiveThrottleTest {

    private static final long STEP = 1_000_000;
    private static final int FULL_SPEED = 100_000;
    private static final int BATCH = 1_000;

    private final Random random = new Random(28);
    private long now = Long.MAX_VALUE - 5_000 * STEP; // The clock overflows.
    private final AdaptiveThrottle throttle = new AdaptiveThrottle(() -> now);

    private double transactionsPerSecond = 2_000;
    private double commitMillis = 2;

    /** At this drain rate commits take twice as long. */
    private double harmfulRate = 50_000;

    /** Above this drain rate one commit in fifty takes four times as long. */
    private double stallingRate = Double.POSITIVE_INFINITY;

    private long roundTripMillis;
    private boolean backlog = true;

    private long claimAt = now;
    private double recentRate;

    private record Result(double drainRate, double slowdown) {}

    private Result run(int seconds) {
        long drained = 0;
        double slowdowns = 0;
        for (int step = 0; step < seconds * 1_000; step++) {
            now += STEP;
            int events = backlog && claimAt - now <= 0 ? claim() : 0;
            drained += events;
            recentRate += (events * 1_000 - recentRate) / 30;
            double slowdown = 1 + recentRate / harmfulRate;
            slowdowns += slowdown;
            for (double due = transactionsPerSecond / 1_000; random.nextDouble() < due; due--) {
                double stall = recentRate > stallingRate && random.nextInt(50) == 0 ? 4 : 1;
                throttle.committed((long) (commitMillis * slowdown * stall * (0.5 + random.nextDouble()) * STEP), 1);
            }
        }
        return new Result((double) drained / seconds, slowdowns / (seconds * 1_000));
    }

    private int claim() {
        int events = Math.min(BATCH, throttle.claimSize(now));
        long busy = Math.max(events * 1_000L * STEP / FULL_SPEED, roundTripMillis * STEP);
        claimAt = now + Math.max(busy, throttle.spend(events, now) - now);
        return events;
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.2, 4})
    void aQuietApplicationOrARelayOnlyNodeHasNoLimit(double rate) {
        transactionsPerSecond = rate;
        assertThat(run(10).drainRate()).isEqualTo(FULL_SPEED);
        assertThat(throttle.limit()).isZero();
    }

    @Test
    void yieldsToAnApplicationThatSuffers() {
        Result result = run(30);
        double atFloor = 1 + (1_000 + 1.5 * transactionsPerSecond) / harmfulRate;
        assertThat(result.slowdown()).isLessThan(atFloor * 1.12);
        assertThat(result.drainRate()).isGreaterThan(3 * transactionsPerSecond);
        assertThat(throttle.limit()).isPositive();
    }

    @Test
    void yieldsWhenOnlyTheSlowestCommitsSuffer() {
        harmfulRate = Double.POSITIVE_INFINITY;
        stallingRate = 20_000;
        assertThat(run(30).drainRate()).isBetween(stallingRate / 2, stallingRate);
    }

    @ParameterizedTest
    @ValueSource(doubles = {20, 2_000})
    void approachesFullSpeedWhileTheApplicationDoesNotSuffer(double rate) {
        transactionsPerSecond = rate;
        harmfulRate = Double.POSITIVE_INFINITY;
        run(30);
        assertThat(run(60).drainRate()).isGreaterThan(0.7 * FULL_SPEED);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 100})
    void staysAboveTheArrivalRateHoweverMuchThatHurts(long roundTrip) {
        roundTripMillis = roundTrip;
        harmfulRate = 100;
        run(2);
        for (int i = 0; i < 10; i++) {
            assertThat(run(2).drainRate()).isGreaterThan(1.5 * transactionsPerSecond);
        }
    }

    @Test
    void aSlowerApplicationIsNotTheRelaysFault() {
        harmfulRate = Double.POSITIVE_INFINITY;
        run(10);
        commitMillis *= 5;
        run(10);
        assertThat(run(10).drainRate()).isGreaterThan(0.7 * FULL_SPEED);
    }

    @Test
    void aBaselineFromASlowPeriodExpires() {
        commitMillis *= 5;
        harmfulRate = Double.POSITIVE_INFINITY; // A slowdown would make it measure a new baseline anyway.
        run(3);
        commitMillis /= 5;
        harmfulRate = 50_000;
        run(10);
        assertThat(run(10).slowdown()).isLessThan(1.25);
    }

    @Test
    void theLimitEndsWithTheLoad() {
        run(5);
        transactionsPerSecond = 0;
        run(5);
        assertThat(throttle.limit()).isZero();
        assertThat(run(1).drainRate()).isEqualTo(FULL_SPEED);
    }

    @Test
    void theLimitEndsWithTheBacklog() {
        run(5);
        backlog = false;
        run(3);
        assertThat(throttle.limit()).isZero();
    }

    @Test
    void outrunsTheEventsOfNodesThatPublishNone() {
        harmfulRate = 100;
        int foreignRate = 20_000;
        long pending = 1_000_000;
        long peak = 0;
        for (int reading = 0; reading < 12; reading++) {
            pending += (long) (10 * (foreignRate + transactionsPerSecond - run(10).drainRate()));
            peak = Math.max(peak, pending);
            throttle.backlogIs(pending);
        }
        assertThat(peak).isLessThan(1_600_000);
        assertThat(pending).isLessThan(1_000_000);
    }
}
