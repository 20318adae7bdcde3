package org.eeoutbox.relay.consumer;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.eeoutbox.EventMetadata;

/** Finds the time from which a received event counts as late. */
public final class DueTime {

    private DueTime() {}

    /** An outbox's unordered event that names no due time may have been delayed all the same, and then been retried. */
    public static Optional<Instant> of(EventMetadata event) {
        try {
            if (event.attribute("schemaversion").isEmpty()
                    || event.attribute("sequence").isPresent()) {
                return event.time();
            }
            // The due time may have passed long before the event was fired.
            return event.attribute("availableat")
                    .map(Instant::parse)
                    .map(due -> event.time().filter(due::isBefore).orElse(due));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
