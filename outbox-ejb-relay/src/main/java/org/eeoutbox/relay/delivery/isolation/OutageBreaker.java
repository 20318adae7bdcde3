package org.eeoutbox.relay.delivery.isolation;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells an outage from a few poison events, and chooses the probes: the retries that test whether the outage is over. Not
 * thread-safe.
 *
 * <p>A poison event fails even after the outage, so each parked copy is a probe only once in a round. A new round begins when no
 * untried copy has come due for two probe intervals.
 */
final class OutageBreaker {

    /** Up to this many failing aggregates are assumed to be poison events rather than an outage. */
    static final int FEW = 5;

    /** How long a success counts as evidence that the service works, and a failure as the possible start of an outage. */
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

    /** Since when every copy that came due had already been a probe in this round. */
    private @Nullable Long exhaustedSince;

    /** Whether the breaker may be about to open, since further aggregates keep failing and nothing succeeds. */
    boolean isUndecided(long now) {
        return !failed.isEmpty() && now - undecidedUntil < 0;
    }

    /** Records an ordinary failure that took {@code nanos}, and returns whether the failures now amount to an outage. */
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
