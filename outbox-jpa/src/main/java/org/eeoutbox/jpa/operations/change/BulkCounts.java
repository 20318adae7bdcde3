package org.eeoutbox.jpa.operations.change;

import java.util.Map;
import org.eeoutbox.operations.BulkOutcome;

/** The running totals of an operation on many events. Not thread-safe. */
final class BulkCounts {

    private final String reason;
    private long matched;
    private long done;

    /** {@code reason} says why a matching event may be left unchanged. */
    BulkCounts(String reason) {
        this.reason = reason;
    }

    /** Adds the events of one transaction, and returns the new totals. */
    BulkOutcome add(int found, int changed) {
        matched += found;
        done += changed;
        return outcome();
    }

    BulkOutcome outcome() {
        return new BulkOutcome(matched, done, matched == done ? Map.of() : Map.of(reason, matched - done));
    }
}
