package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/**
 * Decides when one store is polled: every heartbeat while it is active, then ever more rarely, and whenever a waiting event
 * becomes due. Times are in nanoseconds. Thread-safe.
 */
final class PollSchedule {

    /** The interval is this fraction of the time for which the store has been idle, or failing. */
    private static final int RAMP = 4;

    private static final long MAX_RETRY_NANOS = Duration.ofSeconds(10).toNanos();

    private final long heartbeat;
    private final DoubleSupplier random;
    private boolean polled;
    private long polledAt;
    private boolean everActive;
    private long activeAt;
    private boolean failing;
    private long failingSince;
    private long untilDue = Long.MAX_VALUE;

    /** Stores that start or recover together must not stay together, so their first idle interval is a random part. */
    private double share;

    PollSchedule(Duration heartbeat, DoubleSupplier random, long now) {
        this.heartbeat = heartbeat.toNanos();
        this.random = random;
        this.polledAt = now;
    }

    /** The store has work, or is about to get some. */
    synchronized void active(long now) {
        everActive = true;
        activeAt = now;
    }

    synchronized boolean wasActiveSince(long time) {
        return everActive && activeAt - time >= 0;
    }

    /** A poll has succeeded, and has found when the next waiting event is due, if there is one. */
    synchronized void succeeded(long now, Optional<Duration> nextDue) {
        share = polled && !failing ? 1 : random.getAsDouble();
        // An event may be scheduled for later than a long can count.
        untilDue = nextDue.filter(time -> time.toDays() == 0)
                .map(Duration::toNanos)
                .orElse(Long.MAX_VALUE);
        failing = false;
        polled = true;
        polledAt = now;
    }

    synchronized void failed(long now) {
        if (!failing) {
            failingSince = now;
        }
        failing = true;
        polled = true;
        polledAt = now;
    }

    /** For how long the next poll has been due; negative if it is not. A commit puts a new store ahead of all others. */
    synchronized long overdue(long now, long idleInterval) {
        if (!polled) {
            return everActive ? Long.MAX_VALUE : now - polledAt;
        }
        long interval = failing
                ? Math.min(MAX_RETRY_NANOS, (polledAt - failingSince) / RAMP)
                : Math.min(untilDue, (long) (idleInterval * share));
        if (everActive) {
            interval = Math.min(interval, (polledAt - activeAt) / RAMP);
        }
        return now - polledAt - Math.max(heartbeat, interval);
    }
}
