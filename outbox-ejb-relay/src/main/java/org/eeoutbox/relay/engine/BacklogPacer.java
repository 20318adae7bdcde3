package org.eeoutbox.relay.engine;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Counters;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the drain of one store's backlog to the {@link BacklogShare} of the time while other clients write to the database. The
 * store's counters are read only during a drain. Thread-safe.
 *
 * <p>For each event that is stored during the drain, on any node, one event is published without counting against the share. So the
 * backlog cannot grow because of the share.
 *
 * <p>Every writing transaction counts as load, apart from this node's claims, consumers' calls and transactions with events. On a
 * local channel the share holds only roughly, since calls go on between the claims.
 */
@NullMarked
public final class BacklogPacer {

    /** Short transactions keep the other clients' p99 low. */
    static final int CLAIM_ROWS = 250;

    /** Fewer commits are no load, and may well be the claims of other nodes. */
    private static final int MIN_COMMITS_PER_SECOND = 200;

    private static final long READING_INTERVAL_NANOS = 200_000_000;

    /** A gap in the other clients' load does not bring back full speed at once. */
    private static final long HOLD_NANOS = 1_000_000_000;

    /** A long transaction has mostly waited for the broker, and must not stop the drain for a multiple of that time. */
    private static final long MAX_PAUSE_NANOS = 5_000_000_000L;

    private record Reading(Counters counters, long ownCommits, long at) {}

    private final BacklogShare share;
    private final LongSupplier clock;
    private final Set<ShardId> draining = new HashSet<>();
    private volatile boolean enabled;

    // The state of the current drain.
    private @Nullable Reading last;
    private boolean reading;
    private boolean measured;
    private boolean yielding;
    private long yieldingSince;
    private long loadSeenAt;
    private long arrivals;
    private long nextClaimAt;

    public BacklogPacer(BacklogShare share, LongSupplier nanoClock) {
        this.share = share;
        this.clock = nanoClock;
    }

    /** Finds out whether the store has the counters. Call it once the store is open. */
    void open(OutboxStore store) {
        enabled = share.isOn() && store.counters().isPresent();
        if (share.isOn() && !enabled) {
            share.warnOfMissingSignal();
        }
    }

    /** The most events that one transaction should take from backlogs now. A drain begins with small claims, until the load is known. */
    int maxRows() {
        if (!enabled) {
            return Integer.MAX_VALUE;
        }
        synchronized (this) {
            if (measured && !yielding) {
                return Integer.MAX_VALUE;
            }
            return (int) Math.min(Integer.MAX_VALUE, Math.max(CLAIM_ROWS, arrivals));
        }
    }

    /** Notes whether a claim has made progress in the shard's backlog. An outage ends a drain, since its events are the next backlog. */
    void setDraining(ShardId shard, boolean progress) {
        if (!enabled) {
            return;
        }
        synchronized (this) {
            if (progress) {
                draining.add(shard);
            } else if (draining.remove(shard) && draining.isEmpty()) {
                last = null;
                measured = false;
                yielding = false;
                arrivals = 0;
            }
        }
    }

    /**
     * Charges a transaction that has just ended, and returns the earliest time for the next claim of its shards with a backlog. Each
     * transaction gets a later time than the one before, so that the shards take turns.
     */
    long charge(int events, boolean fromBacklog, long began) {
        share.countOwnCommit();
        long now = clock.getAsLong();
        if (!enabled) {
            return now;
        }
        synchronized (this) {
            long free = Math.min(arrivals, events);
            arrivals -= free;
            if (!yielding || !fromBacklog || began - yieldingSince < 0 || free == events) {
                return now;
            }
            long work = (now - began) * (events - free) / events;
            long from = nextClaimAt - began > 0 ? nextClaimAt : began;
            nextClaimAt = from + work + Math.min(share.pauseAfter(work), MAX_PAUSE_NANOS);
            return nextClaimAt;
        }
    }

    /** Reads the counters if that is due. Call it outside a claim. Throws if the store fails. */
    void observe(OutboxStore store) {
        if (!enabled || !beginReading()) {
            return;
        }
        Optional<Counters> counters = Optional.empty();
        try {
            counters = store.counters();
        } finally {
            endReading(counters);
        }
    }

    private synchronized boolean beginReading() {
        if (reading || draining.isEmpty() || (last != null && clock.getAsLong() - last.at() < READING_INTERVAL_NANOS)) {
            return false;
        }
        reading = true;
        return true;
    }

    private synchronized void endReading(Optional<Counters> counters) {
        reading = false;
        Reading before = last;
        last = counters.filter(any -> !draining.isEmpty())
                .map(found -> new Reading(found, share.ownCommits(), clock.getAsLong()))
                .orElse(null);
        if (last == null) {
            yielding = false;
        } else if (before != null) {
            measured = true;
            compare(before, last);
        }
    }

    private void compare(Reading before, Reading after) {
        long commits = after.counters().transactions() - before.counters().transactions();
        long foreign = commits - (after.ownCommits() - before.ownCommits());
        long perSecond = (long) (foreign * 1e9 / (after.at() - before.at()));
        arrivals += Math.max(0, after.counters().events() - before.counters().events());
        if (perSecond >= MIN_COMMITS_PER_SECOND) {
            loadSeenAt = after.at();
            if (!yielding) {
                yielding = true;
                yieldingSince = after.at();
                nextClaimAt = after.at();
                share.logYielding(perSecond, after.at());
            }
        } else if (after.at() - loadSeenAt >= HOLD_NANOS) {
            yielding = false;
        }
    }
}
