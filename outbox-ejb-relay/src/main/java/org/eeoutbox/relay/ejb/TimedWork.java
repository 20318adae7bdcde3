package org.eeoutbox.relay.ejb;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The work of an EJB timer, which another thread may do while that timer is late. Thread-safe.
 *
 * <p>An EJB timer waits for a time of day, so it is delayed after the clock is set back. On Open Liberty it also needs a thread of
 * the pool that serves requests and polls Kafka, and that pool does not grow while the processors are busy.
 */
@NullMarked
final class TimedWork {

    /** Payara fires a timer at most once a second, whatever its interval. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    private final Runnable work;
    private final Duration interval;
    private final LongSupplier nanoClock;
    private final InstantSource timeOfDay;
    private final ReentrantLock running = new ReentrantLock();
    private volatile long firedAt;
    private volatile Instant dueAt;

    TimedWork(Runnable work, Duration interval, LongSupplier nanoClock, InstantSource timeOfDay) {
        this.work = work;
        this.interval = interval;
        this.nanoClock = nanoClock;
        this.timeOfDay = timeOfDay;
        this.firedAt = nanoClock.getAsLong();
        this.dueAt = timeOfDay.instant().plus(interval);
    }

    Duration interval() {
        return interval;
    }

    void timerFired() {
        firedAt = nanoClock.getAsLong();
        dueAt = timeOfDay.instant().plus(interval);
        runUnlessRunning();
    }

    /** Makes the timer late from now on. */
    void timerCancelled() {
        firedAt = nanoClock.getAsLong() - interval.plus(TOLERANCE).toNanos() - 1;
    }

    boolean isTimerLate() {
        return Duration.ofNanos(nanoClock.getAsLong() - firedAt)
                        .minus(TOLERANCE)
                        .compareTo(interval)
                > 0;
    }

    /** Whether the timer is late although the server does not consider it due. */
    boolean wasClockSetBack() {
        return isTimerLate() && timeOfDay.instant().isBefore(dueAt);
    }

    void runUnlessRunning() {
        if (running.tryLock()) {
            try {
                work.run();
            } finally {
                running.unlock();
            }
        }
    }
}
