package org.eeoutbox.relay.delivery.local;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Detects a connection pool that is too small, by counting slow attempts to get a connection. A single one proves
 * nothing, since the machine may be busy or the pool still opening its connections. Thread-safe.
 */
final class PoolShortage {

    private static final int ENOUGH = 10;
    private static final Duration SAME_INCIDENT = Duration.ofSeconds(1);
    private static final Duration FORGOTTEN = Duration.ofMinutes(10);

    private final LongSupplier clock;
    private int incidents;
    private long last;

    PoolShortage(LongSupplier nanoClock) {
        this.clock = nanoClock;
    }

    /** Notes a probe that has got no connection in time, and returns whether that keeps happening. */
    synchronized boolean recurs() {
        long now = clock.getAsLong();
        if (incidents == 0 || now - last >= SAME_INCIDENT.toNanos()) {
            incidents = now - last >= FORGOTTEN.toNanos() ? 1 : Math.min(ENOUGH, incidents + 1);
            last = now;
        }
        return incidents == ENOUGH;
    }
}
