package org.eeoutbox.relay.delivery.presence;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.spi.ShardId;

/**
 * Runs the one statement that lists the running nodes and the paused consumers, and gives its result to {@link OtherNodes} and
 * {@link Pauses}. It decides when that statement runs, and whether its last result can still be trusted. Thread-safe.
 *
 * <p>It runs at each heartbeat, and a delivery {@linkplain #catchUp runs it} before a call in two cases:
 *
 * <ul>
 *   <li>The default store has failed. Waiting deliveries notice the end of an outage before the heartbeat does, and a consumer may
 *       have been paused meanwhile.
 *   <li>The lease on the list of nodes has expired. So once a lease has passed since a node has joined or left, all others act on the
 *       change. No clocks of different nodes are compared.
 * </ul>
 */
public final class HeartbeatPoll implements RelayListener {

    private enum State {
        CURRENT,
        /** The statement has not run since the start, or since the store has failed. */
        IN_DOUBT,
        /** The store answers, but its tables are missing or not granted. Deliveries go on without the statement. */
        UNREADABLE
    }

    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");

    /** The longest interval between failing polls. They back off because a server's pool logs each connection that it cannot open. */
    private static final long AFTER_FAILURE_NANOS = Duration.ofSeconds(20).toNanos();

    private final DefaultStore store;
    private final OtherNodes nodes;
    private final Pauses pauses;
    private final Duration lease;
    private final LongSupplier clock;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile State state = State.IN_DOUBT;
    private volatile Object lastOutage = new Object();
    private volatile long expiresAt;

    // The lock guards the following fields.
    private boolean failing;
    private long failingSince;
    private long retryAt;

    /**
     * What the poll needs of the default store.
     *
     * @param available probes the store, to tell an outage from tables that cannot be read
     */
    public record DefaultStore(Supplier<NodeDirectory> tables, BooleanSupplier available) {}

    /** Reaches no database. The clock may jump ahead, which only ends a lease early. */
    public HeartbeatPoll(DefaultStore store, OtherNodes nodes, Pauses pauses, Duration lease, LongSupplier nanoClock) {
        this.store = store;
        this.nodes = nodes;
        this.pauses = pauses;
        this.lease = lease;
        this.clock = nanoClock;
        this.expiresAt = nanoClock.getAsLong();
    }

    OtherNodes nodes() {
        return nodes;
    }

    Pauses pauses() {
        return pauses;
    }

    /** How long the other nodes may take to notice that this node has joined or left. */
    Duration lease() {
        return lease;
    }

    /** Whether the list of nodes has to be read again before the next call. */
    boolean isExpired() {
        return nodes.areRelevant() && clock.getAsLong() - expiresAt >= 0;
    }

    /** Whether the pauses or the list of nodes may be outdated. Does not block. */
    public boolean isInDoubt() {
        return state == State.IN_DOUBT || (state == State.CURRENT && isExpired());
    }

    @Override
    public void storeFailed(Throwable cause) {
        nodes.storeFailed();
        state = State.IN_DOUBT;
    }

    /** The first poll of the default store's relay after an outage reads the pauses before anything is claimed. */
    @Override
    public void looked(Set<ShardId> pending) {
        catchUp();
    }

    /** Polls at a heartbeat, and returns whether it has. After a failure, the interval doubles. Blocks while the database does. */
    boolean refresh() {
        long now = clock.getAsLong();
        if (!lock.tryLock()) {
            return false;
        }
        try {
            if (failing && now - retryAt < 0) {
                return false;
            }
            if (poll()) {
                return true;
            }
            failingSince = failing ? failingSince : now;
            failing = true;
            if (state == State.UNREADABLE) {
                retryAt = now + AFTER_FAILURE_NANOS;
            } else {
                state = State.IN_DOUBT;
                retryAt = now + Math.min(now - failingSince, AFTER_FAILURE_NANOS);
            }
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** Polls if the last result is in doubt. Returns false if the store is still unavailable. Concurrent callers share one attempt. */
    public boolean catchUp() {
        if (!isInDoubt()) {
            return true;
        }
        Object outage = lastOutage;
        lock.lock();
        try {
            if (isInDoubt() && outage.equals(lastOutage)) {
                state = State.IN_DOUBT;
                pollOrFindCause();
            }
            return state != State.IN_DOUBT;
        } finally {
            lock.unlock();
        }
    }

    /** Polls, or tells an outage from unreadable tables. Polls again after the probe, since the store may have just come back. */
    private void pollOrFindCause() {
        if (poll() || !isInDoubt()) {
            return;
        }
        if (!store.available().getAsBoolean()) {
            lastOutage = new Object();
        } else if (!poll()) {
            state = State.UNREADABLE;
        }
    }

    private boolean poll() {
        Set<String> paused;
        try {
            paused = read();
        } catch (RuntimeException e) {
            nodes.storeFailed();
            // An application may consume without any tables. Code that needs the tables reports an outage.
            LOG.log(System.Logger.Level.DEBUG, "Could not read the consumers' pauses.", e);
            return false;
        }
        pauses.apply(paused);
        state = State.CURRENT;
        failing = false;
        return true;
    }

    /**
     * Runs the statement and updates the list of nodes, but applies no pause. A stopping node calls this directly. Blocks while the
     * database does, and throws if that fails.
     *
     * @return the paused consumers, as {@link NodeDirectory#paused} has them
     */
    synchronized Set<String> read() {
        long start = clock.getAsLong();
        NodeDirectory.Poll result =
                nodes.listable() ? store.tables().get().poll().orElse(null) : null;
        if (result == null) {
            nodes.notListed(clock.getAsLong());
            return store.tables().get().paused();
        }
        nodes.listed(result, clock.getAsLong(), isExpired());
        expiresAt = start + lease.toNanos();
        return result.paused();
    }
}
