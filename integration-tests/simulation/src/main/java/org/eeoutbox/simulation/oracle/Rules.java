package org.eeoutbox.simulation.oracle;

import java.time.Duration;
import java.util.Optional;

/**
 * What the settings mean for the promises.
 *
 * @param keepsUnknown whether an event that no consumer takes must be kept
 * @param batches whether several events may share a transaction
 */
public record Rules(
        boolean local,
        Exhausted exhausted,
        Order order,
        boolean keepsUnknown,
        Optional<Duration> timeout,
        boolean batches) {

    /** What becomes of an event whose attempts are used up. */
    public enum Exhausted {
        /** It stays in the broker or in the outbox. */
        STAYS,
        PARKED,
        DROPPED,
        DEAD_LETTERED
    }

    /** The inbox's order policy. */
    public enum Order {
        WARN,
        IGNORE,
        REJECT,
        REJECT_LATE
    }

    /** Whether the inbox fails an event that comes after later ones. */
    public boolean rejectsLate() {
        return order == Order.REJECT || order == Order.REJECT_LATE;
    }
}
