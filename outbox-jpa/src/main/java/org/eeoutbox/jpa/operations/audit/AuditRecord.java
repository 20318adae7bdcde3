package org.eeoutbox.jpa.operations.audit;

import java.util.Optional;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.store.copies.SkippedCopies;
import org.eeoutbox.operations.AuditEntry;

/**
 * An audit entry, with the facts that the public type does not show.
 *
 * @param done false if the operation was rejected
 * @param discarded what a discard has deleted
 * @param originId the id of a copy's original; not in rows from before schema version 6
 * @param origin that original's source and sequence, for a skip or a discard; not in rows from before schema version 5
 */
public record AuditRecord(
        AuditEntry entry,
        boolean done,
        Optional<Discarded> discarded,
        Optional<String> originId,
        Optional<Origin> origin) {

    /** All that remains of a discarded event. A copy and an unordered event have no sequence. */
    public record Discarded(String type, Optional<Long> sequence) {}

    /** A producer's event, with the source as {@link SkippedCopies#source} has it. */
    public record Origin(String source, long sequence) {}

    public String channel() {
        return entry.channel().orElse("");
    }

    public boolean isAboutCopy() {
        return Copies.isCopy(channel());
    }

    public boolean isDiscard() {
        return done && entry.action().equals("discard");
    }
}
