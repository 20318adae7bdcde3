package org.eeoutbox.relay.node;

import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.cdc.LogStanding;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which heartbeats poll the default store. Normally all of them do, with two exceptions. Thread-safe.
 *
 * <p>While the WAL reports every commit, one poll in ten seconds is enough. However, the WAL does not report when a waiting event
 * becomes due, and it shows a commit a little before other sessions see its rows. So every heartbeat polls while an event that this
 * node has postponed waits, and for a while after each commit.
 *
 * <p>While the store fails, the interval doubles up to ten seconds, because a server's pool logs a stack trace for every connection
 * that it cannot open.
 */
@NullMarked
final class HeartbeatPolling implements RelayListener {

    private static final long MAX_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long MARGIN_NANOS = Duration.ofSeconds(3).toNanos();

    /** Longer than an idle WAL reader needs to move past what others write. */
    private static final long MAX_WAL_DELAY_MILLIS = 15_000;

    private final LongSupplier clock;
    private boolean live;
    private long pollAt;
    private long pollingUntil;
    private volatile boolean failing;
    private boolean retried;
    private volatile boolean unreachable;
    private long failingSince;
    private long retryAt;

    HeartbeatPolling(LongSupplier nanoClock) {
        this.clock = nanoClock;
        this.pollAt = nanoClock.getAsLong();
        this.pollingUntil = pollAt;
    }

    synchronized void log(LogStanding standing) {
        boolean reports = standing.live() && standing.delayMillis() < MAX_WAL_DELAY_MILLIS;
        if (standing.gap() || (reports && !live)) {
            pollAt = clock.getAsLong();
        }
        live = reports;
    }

    /** Whether this heartbeat has to poll. If so, the poll counts as made. */
    synchronized boolean isDue() {
        long now = clock.getAsLong();
        boolean backsOff = failing && retryAt - now > 0;
        boolean walSuffices = live && pollAt - now > 0 && pollingUntil - now <= 0;
        if (backsOff || walSuffices) {
            return false;
        }
        pollAt = now + MAX_INTERVAL_NANOS;
        if (failing) {
            retried = true;
            retryAt = now + Math.min(now - failingSince, MAX_INTERVAL_NANOS);
        }
        return true;
    }

    boolean isFailing() {
        return failing;
    }

    /** Whether a poll has failed since the store began to fail. One that only rejects writes, as on a full disk, is reachable. */
    boolean isUnreachable() {
        return unreachable;
    }

    /** The WAL has reported a commit. */
    void committed() {
        alwaysPollFor(MARGIN_NANOS);
        skipBackoff();
    }

    /** Lets the next heartbeat poll a failing store, since a commit has shown that its database is back. Takes no lock otherwise. */
    void skipBackoff() {
        if (failing) {
            synchronized (this) {
                retryAt = clock.getAsLong();
            }
        }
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

    /** The WAL no longer replaces the next poll, since the commits that it has reported may not have been claimed. */
    @Override
    public synchronized void storeFailed(Throwable cause) {
        pollAt = clock.getAsLong();
        unreachable = retried;
        if (!failing) {
            failing = true;
            failingSince = pollAt;
            retryAt = pollAt;
        }
    }

    /** A store that only rejects claims, such as a read-only one, is polled as usual. */
    @Override
    public synchronized void looked(Set<ShardId> pending) {
        storeRecovered();
    }

    @Override
    public synchronized void storeRecovered() {
        failing = false;
        retried = false;
        unreachable = false;
    }
}
