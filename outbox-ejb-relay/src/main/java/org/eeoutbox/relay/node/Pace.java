package org.eeoutbox.relay.node;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.cdc.LogStanding;
import org.eeoutbox.relay.engine.RelayListener;

/**
 * Decides which heartbeats poll the default store: all of them, or few while the WAL reports every commit. The WAL does not report
 * when a waiting event becomes due, and it has a commit a little before other sessions see its rows. So all heartbeats poll while
 * an event that this node has postponed waits, and for a while after each commit. Thread-safe.
 */
final class Pace implements RelayListener {

    private static final long SAFETY_NET_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long MARGIN_NANOS = Duration.ofSeconds(3).toNanos();

    /** Longer than an idle WAL reader needs to move past what others write. */
    private static final long STANDSTILL_MILLIS = 15_000;

    private final LongSupplier clock;
    private boolean live;
    private long pollAt;
    private long pollingUntil;

    Pace(LongSupplier nanoClock) {
        this.clock = nanoClock;
        this.pollAt = nanoClock.getAsLong();
        this.pollingUntil = pollAt;
    }

    synchronized void log(LogStanding standing) {
        boolean reports = standing.live() && standing.delayMillis() < STANDSTILL_MILLIS;
        if (standing.gap() || (reports && !live)) {
            pollAt = clock.getAsLong();
        }
        live = reports;
    }

    /** Whether this heartbeat has to poll; if so, the next one may not have to. */
    synchronized boolean isDue() {
        long now = clock.getAsLong();
        if (live && pollAt - now > 0 && pollingUntil - now <= 0) {
            return false;
        }
        pollAt = now + SAFETY_NET_NANOS;
        return true;
    }

    /** The WAL has reported a commit. */
    void committed() {
        alwaysPollFor(MARGIN_NANOS);
    }

    @Override
    public void postponed(OutboxEvent event, int attempts, Duration delay) {
        alwaysPollFor(delay.toNanos() + MARGIN_NANOS);
    }

    private synchronized void alwaysPollFor(long nanos) {
        long until = clock.getAsLong() + nanos;
        if (until - pollingUntil > 0) {
            pollingUntil = until;
        }
    }

    /** The wake-ups during an outage may have been in vain. */
    @Override
    public synchronized void storeFailed(Throwable cause) {
        pollAt = clock.getAsLong();
    }
}
