package org.eeoutbox.operations;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The result of {@link OutboxOperations#discardUnpublished}, or of its dry run.
 *
 * @param outcome how many events matched, and how many were deleted
 * @param until only events that occurred before this time matched. Pass a dry run's value to {@link EventCriteria#between}, so that
 *     the operation spares the events that are fired after its preview
 * @param affected the consumers that lose events, for each channel
 * @param notes sentences for the operator, such as how many aggregates are left with a gap in their sequence
 */
@NullMarked
public record DiscardReport(BulkOutcome outcome, Instant until, List<AffectedConsumers> affected, List<String> notes) {

    /**
     * Copies the lists.
     *
     * @param outcome the counts
     * @param until the first instant that was too late
     * @param affected the consumers
     * @param notes the sentences
     */
    public DiscardReport {
        affected = List.copyOf(affected);
        notes = List.copyOf(notes);
    }
}
