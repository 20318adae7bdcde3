package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Whether the store answers; what changes is told in its order. One that can only be read answers looks and refuses claims,
 * and so does not work. Safe for use by several threads.
 */
final class StoreHealth {

    private static final long LEAST_DOUBT_NANOS = Duration.ofSeconds(30).toNanos();

    private final Listeners listeners;
    private final LongSupplier clock;
    private final long doubtNanos;
    private volatile boolean failing;
    private boolean refuses;
    private long refusedAt;

    /** After the longest pause that follows a refused claim, and while there is work, another would have been refused. */
    StoreHealth(Listeners listeners, LongSupplier clock, Duration longestPause) {
        this.listeners = listeners;
        this.clock = clock;
        this.doubtNanos = Math.max(LEAST_DOUBT_NANOS, 2 * longestPause.toNanos());
    }

    /** A look has failed. */
    synchronized void failed(Throwable cause) {
        failing = true;
        listeners.tell(each -> each.storeFailed(cause));
    }

    /** A claim or a settlement has failed. */
    synchronized void refused(Throwable cause) {
        refuses = true;
        refusedAt = clock.getAsLong();
        failed(cause);
    }

    /** A claim or a settlement has been carried out. */
    void answered() {
        if (failing) {
            recover();
        }
    }

    /** A look has succeeded, and has found work or not. */
    synchronized void looked(boolean work) {
        if (!refuses || !work || clock.getAsLong() - refusedAt > doubtNanos) {
            recover();
        }
    }

    private synchronized void recover() {
        if (failing) {
            failing = false;
            refuses = false;
            listeners.tell(RelayListener::storeRecovered);
        }
    }
}
