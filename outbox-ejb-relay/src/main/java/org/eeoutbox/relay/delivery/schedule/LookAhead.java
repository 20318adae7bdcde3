package org.eeoutbox.relay.delivery.schedule;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Lets a source queue a few jobs beyond its capacity while its calls are quick. Otherwise a thread would wait after each call
 * until the relay has woken up and submitted the next event.
 *
 * <p>A queued event is reserved for this node, so it must not wait behind a call that hangs. A job that has not started after
 * {@link #MAX_WAIT_NANOS} is therefore withdrawn. Guarded by the scheduler's lock, except for {@link #extraJobs}.
 */
final class LookAhead {

    static final int JOBS = 4;

    /** So many runs in a row must be quick. */
    static final int STREAK = 16;

    /** A run of this length gains little from a queue. */
    private static final long QUICK_NANOS = Duration.ofMillis(10).toNanos();

    private static final long MAX_WAIT_NANOS = Duration.ofMillis(100).toNanos();

    /** A job beyond the capacity, and what tells its submitter that it was withdrawn. */
    record Queued(DeliveryJob job, Runnable onWithdrawal, long since) {}

    private final Queue<Queued> queued = new ArrayDeque<>();
    private int streak;
    private volatile long openUntil;

    LookAhead(long now) {
        openUntil = now - MAX_WAIT_NANOS;
    }

    /** How many jobs the source may have beyond its capacity. */
    int extraJobs(long now) {
        return now - openUntil < 0 ? JOBS : 0;
    }

    /** Records a run. It is ordinary if it has finished a single job on its own thread. */
    void ran(boolean ordinary, long nanos, long now) {
        streak = ordinary && nanos < QUICK_NANOS ? Math.min(STREAK, streak + 1) : 0;
        if (streak == STREAK) {
            openUntil = now + QUICK_NANOS;
        }
        while (!queued.isEmpty() && queued.element().job().tried) {
            queued.remove();
        }
    }

    /** Notes a job beyond the capacity, unless it has another reason than {@link #extraJobs}, which it may have read just before. */
    void add(Queued job) {
        if (job.since() - openUntil < MAX_WAIT_NANOS) {
            queued.add(job);
        }
    }

    /** Forgets the jobs that have been queued for too long, and passes on those that have not started. */
    void expire(long now, Consumer<Queued> overdue) {
        while (!queued.isEmpty() && now - queued.element().since() >= MAX_WAIT_NANOS) {
            Queued oldest = queued.remove();
            if (!oldest.job().tried) {
                overdue.accept(oldest);
            }
        }
    }
}
