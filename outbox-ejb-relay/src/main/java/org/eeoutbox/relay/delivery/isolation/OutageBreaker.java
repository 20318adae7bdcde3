package org.eeoutbox.relay.delivery.isolation;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells an outage from a few poison events, and chooses the retries that find out when it is over. Not thread-safe.
 *
 * <p>A poison event fails whether or not the outage is over, so each copy is such a probe only once in a round. The round ends when
 * no other copy has turned up for longer than a postponed one waits.
 */
final class OutageBreaker {

    /** So many failing aggregates may still be poison events. */
    static final int FEW = 5;

    /** For so long a success shows that the service works, and a failure that further ones may follow. */
    static final long EVIDENCE_NANOS = Duration.ofSeconds(15).toNanos();

    private static final int MAX_ROUND = 10_000;
    private static final long MIN_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long MAX_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    /** The first aggregates that have failed since the last success. */
    private final Set<Object> failed = new HashSet<>();

    private final Set<Object> probed = new HashSet<>();
    private @Nullable Long succeededAt;
    private long undecidedUntil;
    private long interval = MIN_INTERVAL_NANOS;
    private long probeAt;

    /** Since when only copies have turned up that have been probes in this round. */
    private @Nullable Long exhaustedSince;

    /** Whether it may be about to open, since further aggregates keep failing and nothing succeeds. */
    boolean isUndecided(long now) {
        return !failed.isEmpty() && now - undecidedUntil < 0;
    }

    /** Notes an ordinary failure that has taken so long, and returns whether there is an outage. */
    boolean failure(Object aggregate, boolean usedAttempts, long nanos, long now) {
        boolean poison = usedAttempts && succeededAt != null && now - succeededAt < EVIDENCE_NANOS;
        if (!poison && failed.size() <= FEW && failed.add(aggregate)) {
            undecidedUntil = now + Math.max(EVIDENCE_NANOS, 2 * nanos);
        }
        return failed.size() > FEW;
    }

    void success(long now) {
        failed.clear();
        probed.clear();
        succeededAt = now;
        interval = MIN_INTERVAL_NANOS;
    }

    void makeProbeDue(long at) {
        probeAt = at;
    }

    boolean mayProbe(Object copy, long now) {
        if (probed.contains(copy)) {
            exhaustedSince = requireNonNullElse(exhaustedSince, now);
            if (now - exhaustedSince < 2 * interval) {
                return false;
            }
            probed.clear();
        }
        exhaustedSince = null;
        return now - probeAt >= 0;
    }

    void probe(Object copy, long now) {
        if (probed.size() == MAX_ROUND) {
            probed.clear();
        }
        probed.add(copy);
        interval = Math.min(MAX_INTERVAL_NANOS, 2 * interval);
        probeAt = now + interval;
    }

    /** The nanoseconds between two probes. */
    long interval() {
        return interval;
    }
}
