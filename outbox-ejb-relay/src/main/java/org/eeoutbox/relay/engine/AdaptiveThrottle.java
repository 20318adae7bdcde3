package org.eeoutbox.relay.engine;

import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Limits how fast a node drains backlogs, so that the application's commits stay fast. One limit covers all channels, since
 * they share the database and the CPUs. It applies to the shards that have a backlog. Thread-safe.
 *
 * <p>While the application is quiet there is no limit. Otherwise a drain starts at the floor, where it measures the
 * baseline commit time. The limit then rises while commits stay near the baseline, and falls when they do not. It returns to
 * the floor regularly, because the application's load changes.
 *
 * <p>The limit rises by a quarter every 200 ms, so it can triple in a second. It falls when commits take 10% longer than at the
 * floor, or the slowest ones 20%. The baseline is measured again every 5 to 50 seconds. If other nodes add more events than are
 * drained, the floor doubles about every ten seconds until the backlog shrinks.
 */
@NullMarked
public final class AdaptiveThrottle {

    // The floor, in events per second.
    private static final double MIN_RATE = 1_000;
    private static final double ARRIVAL_FACTOR = 1.5;

    /** Per 200 ms, but a longer window at most doubles the limit. */
    private static final double INCREASE = 1.25;

    private static final double DECREASE = 0.6;
    private static final int WINDOWS_PER_BASELINE = 25;

    /** A claim takes the events of this long: short claims at a steady pace keep the application's p99 low. */
    private static final long SLICE_NANOS = 10_000_000;

    /** A relay that has fallen behind the limit, as with a distant broker, may catch up this much with larger claims. */
    private static final long CREDIT_NANOS = 1_000_000_000;

    /** A drain has ended when no claim has left a backlog for this long after it could have. */
    private static final long IDLE_NANOS = 2_000_000_000;

    private final LongSupplier clock;

    private CommitWindow window;
    private boolean quiet = true;
    private double arrivalRate;
    private @Nullable Drain drain;

    /** Has no limit until it learns of commits. */
    public AdaptiveThrottle(LongSupplier nanoClock) {
        this.clock = nanoClock;
        this.window = new CommitWindow(nanoClock.getAsLong());
    }

    /**
     * Records that a transaction of the application has committed {@code events} events. Cheap enough to run on the
     * application's thread.
     */
    public synchronized void committed(long commitNanos, int events) {
        advance(clock.getAsLong());
        window.add(commitNanos, events);
    }

    /** The current limit in events per second; 0 if there is none. */
    public synchronized double limit() {
        advance(clock.getAsLong());
        return drain == null ? 0 : drain.limit;
    }

    /**
     * Takes a new reading of the cluster's backlog. Other nodes may fire events without publishing any, so the floor doubles
     * until the backlog shrinks.
     */
    public synchronized void backlogIs(long events) {
        if (drain != null) {
            drain.backlogIs(events);
        }
    }

    /** The most events that a claim should read now. */
    synchronized int claimSize(long now) {
        advance(now);
        if (drain == null) {
            return Integer.MAX_VALUE;
        }
        return (int) (drain.limit * (SLICE_NANOS + drain.throttle.credit(now)) / 1e9);
    }

    /** A claim has taken events from a backlog and left more. Returns the earliest time for its shard's next claim. */
    synchronized long spend(int events, long now) {
        advance(now);
        if (quiet) {
            return now;
        }
        if (drain == null) {
            drain = new Drain(now);
            window = new CommitWindow(now);
            return now; // This claim was read before there was a limit.
        }
        return drain.spend(events, now);
    }

    private void advance(long now) {
        if (drain != null && now - drain.nextClaimAt > IDLE_NANOS) {
            drain = null;
        }
        if (!window.isComplete(now)) {
            return;
        }
        quiet = window.isQuiet(now);
        arrivalRate = window.arrivalRate(now);
        if (quiet) {
            drain = null;
        } else if (drain != null) {
            drain.adjust(window, now);
        }
        window = new CommitWindow(now);
    }

    /** The state of one throttled drain, guarded by the throttle. */
    private final class Drain {

        private final Throttle throttle = new Throttle(CREDIT_NANOS);
        private double limit;
        private long nextClaimAt;
        private long claimed;
        private double achieved;

        /** Absent while the limit is at the floor. */
        private @Nullable CommitWindow baseline;

        /** The first window at the floor still shows the effects of the faster drain before it. */
        private boolean settling = true;

        private int baselineAge;
        private double limitAfterBaseline;

        private long backlog = Long.MAX_VALUE;
        private double clusterFloor;

        Drain(long now) {
            limit = floor();
            nextClaimAt = throttle.spend(0, limit, now);
        }

        long spend(int events, long now) {
            claimed += events;
            nextClaimAt = throttle.spend(events, limit, now);
            return nextClaimAt;
        }

        void adjust(CommitWindow ended, long now) {
            achieved = ended.perSecond(claimed, now);
            claimed = 0;
            double next = next(ended, Math.min(2, Math.pow(INCREASE, ended.length(now))));
            if (next <= floor() && baseline != null) {
                baseline = null;
                settling = true;
            }
            if (next < limit) {
                throttle.dropCredit(now);
            }
            limit = Math.max(next, floor());
        }

        private double next(CommitWindow ended, double increase) {
            if (settling) {
                settling = false;
                return 0;
            }
            if (baseline == null) {
                baseline = ended;
                baselineAge = 0;
                double resumed = Math.max(limitAfterBaseline, floor() * increase);
                limitAfterBaseline = 0;
                return resumed;
            }
            if (ended.isSlowerThan(baseline)) {
                return Math.min(limit, achieved) * DECREASE;
            }
            if (++baselineAge >= WINDOWS_PER_BASELINE) {
                limitAfterBaseline = limit;
                return 0;
            }
            // A limit that the relay does not reach has not been tested.
            return achieved * 2 > limit ? limit * increase : limit;
        }

        void backlogIs(long events) {
            clusterFloor = events < backlog ? clusterFloor * 0.9 : 2 * Math.max(MIN_RATE, achieved);
            backlog = events;
        }

        private double floor() {
            return Math.max(MIN_RATE + ARRIVAL_FACTOR * arrivalRate, clusterFloor);
        }
    }
}
