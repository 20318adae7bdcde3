package org.eeoutbox.relay.delivery.schedule;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Lets a source queue a few jobs beyond its capacity while its calls are quick. Otherwise a thread would wait after each call
 * until the relay has woken up and submitted the next event. The first of those jobs may also be {@linkplain Preparation prepared}.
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

    /** A run behind which the next can be prepared gains more, and its queue still empties within the longest wait. */
    private static final long QUICK_IF_PREPARING_NANOS = Duration.ofMillis(20).toNanos();

    static final long MAX_WAIT_NANOS = Duration.ofMillis(100).toNanos();

    /** The reasons against preparing, such as a small pool, take some work to find and seldom change. */
    private static final long PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

    /** A job beyond the capacity, and what tells its submitter that it was withdrawn. */
    record Queued(DeliveryJob job, Runnable onWithdrawal, long since) {}

    private final Deque<Queued> queued = new ArrayDeque<>();
    private int streak;
    private volatile long openUntil;
    private long pausedUntil;

    LookAhead(long now) {
        openUntil = now - MAX_WAIT_NANOS;
        pausedUntil = now;
    }

    /** How many jobs the source may have beyond its capacity. */
    int extraJobs(long now) {
        return now - openUntil < 0 ? JOBS : 0;
    }

    /** Whether a job of the source may start ahead of its turn. */
    boolean prepares(long now) {
        return extraJobs(now) > 0 && now - pausedUntil >= 0;
    }

    void pausePreparing(long now) {
        pausedUntil = now + PAUSE_NANOS;
    }

    /** Records a run. It is ordinary if it has finished a single job on its own thread. */
    void ran(boolean ordinary, boolean allowedNext, long nanos, long now) {
        long quick = allowedNext ? QUICK_IF_PREPARING_NANOS : QUICK_NANOS;
        streak = ordinary && nanos < quick ? Math.min(STREAK, streak + 1) : 0;
        if (streak == STREAK) {
            openUntil = now + quick;
        }
        while (!queued.isEmpty() && queued.element().job().tried) {
            queued.remove();
        }
    }

    /** Notes a job beyond the capacity, unless it has another reason than {@link #extraJobs}, which it may have read just before. */
    void add(Queued job) {
        if (job.since() - openUntil < MAX_WAIT_NANOS) {
            queued.add(job);
            job.job().queued = job;
        }
    }

    /** Watches a job again whose preparation was given up. Its wait has not begun anew. */
    void putBack(DeliveryJob job) {
        if (job.queued != null) {
            queued.addFirst(job.queued);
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
