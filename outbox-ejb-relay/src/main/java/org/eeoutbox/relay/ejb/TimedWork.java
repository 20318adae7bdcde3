package org.eeoutbox.relay.ejb;

import java.time.Duration;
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
    private final ReentrantLock running = new ReentrantLock();
    private volatile long firedAt;

    TimedWork(Runnable work, Duration interval, LongSupplier nanoClock) {
        this.work = work;
        this.interval = interval;
        this.nanoClock = nanoClock;
        this.firedAt = nanoClock.getAsLong();
    }

    Duration interval() {
        return interval;
    }

    void timerFired() {
        firedAt = nanoClock.getAsLong();
        runUnlessRunning();
    }

    boolean isTimerLate() {
        return Duration.ofNanos(nanoClock.getAsLong() - firedAt)
                        .minus(TOLERANCE)
                        .compareTo(interval)
                > 0;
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
