package org.eeoutbox.operations;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The result of {@link OutboxOperations#retryFailed}, or of its dry run.
 *
 * @param outcome how many failed events matched, and how many are retried
 * @param affected the consumers that get them, for each channel
 * @param notes sentences for the operator, such as which pause holds the events up
 */
@NullMarked
public record RetryReport(BulkOutcome outcome, List<AffectedConsumers> affected, List<String> notes) {

    /**
     * Copies the lists.
     *
     * @param outcome the counts
     * @param affected the consumers
     * @param notes the sentences
     */
    public RetryReport {
        affected = List.copyOf(affected);
        notes = List.copyOf(notes);
    }
}
