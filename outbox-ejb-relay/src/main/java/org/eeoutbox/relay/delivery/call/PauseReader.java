package org.eeoutbox.relay.delivery.call;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.relay.delivery.peers.Peers;
import org.eeoutbox.relay.delivery.route.StoreHandle;

/**
 * Reads from the default store which consumers are paused, and tracks whether an outage may have hidden a pause. Thread-safe.
 *
 * <p>Waiting deliveries notice the end of an outage before the heartbeat does. So after an outage they {@linkplain #catchUp read
 * the pauses} themselves, before any call. They also do when the list of {@link Peers}, which the same statement reads, has expired.
 */
public final class PauseReader {

    private enum State {
        CURRENT,
        /** The pauses have not been read since the start, or since the store has failed. */
        IN_DOUBT,
        /** The store answers, but its tables are missing, too old or not granted. Deliveries go on without reading the pauses. */
        UNREADABLE
    }

    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");

    /** The longest interval between failing reads. They back off because a server's pool logs each connection that it cannot open. */
    private static final long AFTER_FAILURE_NANOS = Duration.ofSeconds(20).toNanos();

    private final StoreHandle store;
    private final Peers peers;
    private final Consumer<Set<String>> apply;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile State state = State.IN_DOUBT;
    private volatile Object lastOutage = new Object();
    private boolean failing;
    private long failingSince;
    private long retryAt;

    /**
     * Creates a reader that passes the paused consumers' channels, such as {@code orders@billing}, to {@code apply}, one thread
     * at a time.
     */
    public PauseReader(StoreHandle store, Peers peers, Consumer<Set<String>> apply) {
        this.peers = peers;
        this.store = store;
        this.apply = apply;
    }

    /**
     * Reads the pauses at a heartbeat, and returns whether it has. After a failure, the interval doubles. Blocks while the
     * database does.
     */
    public boolean refresh(long now) {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            if (failing && now - retryAt < 0) {
                return false;
            }
            if (read()) {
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

    /** Marks the pauses as possibly outdated, because the default store has failed elsewhere. */
    public void doubt() {
        peers.storeFailed();
        state = State.IN_DOUBT;
    }

    boolean isInDoubt() {
        return state == State.IN_DOUBT || (state == State.CURRENT && peers.isExpired());
    }

    /** Reads the pauses if they may be outdated. Returns false if the store is still unavailable. Concurrent callers share one attempt. */
    public boolean catchUp() {
        if (!isInDoubt()) {
            return true;
        }
        Object outage = lastOutage;
        lock.lock();
        try {
            if (isInDoubt() && outage.equals(lastOutage)) {
                state = State.IN_DOUBT;
                readOrFindCause();
            }
            return state != State.IN_DOUBT;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Reads the pauses, or tells an outage from unreadable tables. Reads again after the probe, since the store may have just
     * come back.
     */
    private void readOrFindCause() {
        if (read() || !isInDoubt()) {
            return;
        }
        if (!store.available().getAsBoolean()) {
            lastOutage = new Object();
        } else if (!read()) {
            state = State.UNREADABLE;
        }
    }

    private boolean read() {
        Optional<Set<String>> paused;
        try {
            paused = peers.poll();
        } catch (RuntimeException e) {
            peers.storeFailed();
            // An application may consume without any tables. Code that needs the tables reports an outage.
            LOG.log(System.Logger.Level.DEBUG, "Could not read the consumers' pauses.", e);
            return false;
        }
        paused.ifPresent(apply);
        state = paused.isPresent() ? State.CURRENT : State.UNREADABLE;
        failing &= paused.isEmpty();
        return paused.isPresent();
    }
}
