package org.eeoutbox.relay.engine;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.eeoutbox.relay.RelayLog;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A node's {@code outbox.relay.backlog-share}, and what the {@link BacklogPacer}s of its stores have in common. A database server
 * counts the transactions of all its databases, so the node's own are counted across its stores too. Thread-safe.
 */
@NullMarked
public final class BacklogShare {

    /** The percentage at which a backlog never yields. */
    public static final int ALL = 100;

    private static final long LOG_INTERVAL_NANOS = 600_000_000_000L;

    private final int percent;
    private final LongAdder ownCommits = new LongAdder();
    private final AtomicBoolean warned = new AtomicBoolean();
    private @Nullable Long loggedAt;

    /** The percentage is from 1 to {@link #ALL}. */
    public BacklogShare(int percent) {
        this.percent = percent;
    }

    /** Whether a backlog can yield at all. */
    public boolean isOn() {
        return percent < ALL;
    }

    /** This node has ended a transaction that has probably written: a claim, a consumer's call, or one that has fired events. */
    public void countOwnCommit() {
        ownCommits.increment();
    }

    long ownCommits() {
        return ownCommits.sum();
    }

    /**
     * Returns how long to pause after {@code workNanos} of work, so that the work takes only the configured share of
     * the time.
     */
    long pauseAfter(long workNanos) {
        return workNanos * (ALL - percent) / percent;
    }

    void warnOfMissingSignal() {
        if (warned.compareAndSet(false, true)) {
            RelayLog.SHARE_WITHOUT_EFFECT.log(
                    "this database does not report its clients' transactions. That takes PostgreSQL, and the relay's role"
                            + " needs USAGE on the outbox's sequence");
        }
    }

    synchronized void logYielding(long commitsPerSecond, long now) {
        if (loggedAt == null || now - loggedAt >= LOG_INTERVAL_NANOS) {
            loggedAt = now;
            RelayLog.BACKLOG_YIELDS.log(commitsPerSecond, percent);
        }
    }
}
