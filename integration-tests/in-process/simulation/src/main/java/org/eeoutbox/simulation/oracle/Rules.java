package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * What the settings mean for the promises.
 *
 * @param attempts the limit of each consumer
 * @param divertsAfter the least time for which a consumer's calls must run to divert it; empty if none is ever diverted
 * @param breaker whether the consumers have a circuit breaker
 */
public record Rules(
        boolean local,
        Exhausted exhausted,
        Order order,
        Unknown unknown,
        Optional<Duration> timeout,
        Map<Consumer, Integer> attempts,
        Optional<Duration> divertsAfter,
        boolean breaker) {

    /** What becomes of an event whose attempts are used up. */
    public enum Exhausted {
        /** It stays in the broker or in the outbox. */
        STAYS,
        PARKED,
        DROPPED,
        DEAD_LETTERED,
        /** It is nacked, which stops the channel, and comes again after a restart. */
        STOPS
    }

    /** What becomes of an event that no consumer takes. */
    public enum Unknown {
        SKIPPED,
        /** It waits for another deployment. */
        KEPT,
        /** It fails for every consumer. */
        FAILS
    }

    /** The inbox's order policy. */
    public enum Order {
        WARN,
        IGNORE,
        REJECT,
        REJECT_LATE
    }

    boolean keepsUnknown() {
        return unknown != Unknown.SKIPPED;
    }

    int attemptsOf(Consumer consumer) {
        return requireNonNull(attempts.get(consumer));
    }

    /** Whether the inbox fails an event that comes after later ones. */
    public boolean rejectsLate() {
        return order == Order.REJECT || order == Order.REJECT_LATE;
    }
}
