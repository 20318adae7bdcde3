package org.eeoutbox.relay.health;

import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.relay.StoreBusyException;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.spi.ShardId;

/** Whether the heartbeat comes, and whether the store answers it. Safe for use by several threads. */
final class Pulse implements RelayListener {

    /** A heartbeat that waits for the database is no dead one; a connection that is never answered any more is. */
    private static final Duration LONGEST_BEAT = Duration.ofMinutes(5);

    private final LongSupplier clock;
    private final BooleanSupplier suspended;
    private final long limitNanos;
    private volatile long beganAt;
    private volatile boolean beating;
    private volatile boolean looked;
    private volatile boolean storeFails;

    Pulse(Duration heartbeat, LongSupplier nanoClock, BooleanSupplier suspended) {
        this.suspended = suspended;
        this.clock = nanoClock;
        Duration limit = heartbeat.multipliedBy(10);
        this.limitNanos = Math.max(Duration.ofSeconds(30).toNanos(), limit.toNanos());
        this.beganAt = nanoClock.getAsLong();
    }

    void beat(Runnable heartbeat) {
        beganAt = clock.getAsLong();
        beating = true;
        try {
            heartbeat.run();
        } finally {
            beating = false;
        }
    }

    Verdict live() {
        if (!beating && suspended.getAsBoolean()) {
            // After the resume, the timer gets the usual time for its next heartbeat.
            beganAt = clock.getAsLong();
            return Verdict.of(true, "heartbeat", "paused while the server is suspended");
        }
        long silence = clock.getAsLong() - beganAt;
        boolean up = silence < (beating ? LONGEST_BEAT.toNanos() : limitNanos);
        return Verdict.of(
                up,
                "heartbeat",
                up ? "running" : "stalled for " + Duration.ofNanos(silence).toSeconds() + " s");
    }

    Verdict ready() {
        if (storeFails) {
            return Verdict.of(false, "tables", "not reachable");
        }
        boolean up = looked;
        return Verdict.of(up, "tables", up ? "reachable" : "not checked yet");
    }

    @Override
    public void looked(Set<ShardId> pending) {
        looked = true;
    }

    @Override
    public void storeFailed(Throwable cause) {
        // A lock, such as that of an index build, meets all nodes alike. A load balancer must not remove them all.
        storeFails = !(cause instanceof StoreBusyException);
    }

    @Override
    public void storeRecovered() {
        storeFails = false;
    }
}
