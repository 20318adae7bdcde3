package org.eeoutbox.jpa.operations.audit;

import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventInfo;
import org.jspecify.annotations.Nullable;

/**
 * What an operation has come to, for its caller and for the audit.
 *
 * @param done false if the operation was rejected and has changed nothing
 * @param explanation for the caller
 * @param detail the explanation as the audit stores it
 * @param originId for a parked copy, the id of the event that was received
 * @param discarded the event that was deleted, of which only the audit keeps type and sequence
 */
public record Decision(
        boolean done,
        String explanation,
        String detail,
        @Nullable AggregateKey aggregate,
        @Nullable UUID eventId,
        Optional<SkippedCopy> skipped,
        Optional<String> originId,
        Optional<EventInfo> discarded) {

    public Decision(boolean done, String explanation, @Nullable AggregateKey aggregate, @Nullable UUID eventId) {
        this(done, explanation, explanation, aggregate, eventId, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static Decision done(LocatedEvent row, String explanation) {
        return new Decision(/* done= */ true, explanation, row.aggregate(), row.id());
    }

    public static Decision rejected(String explanation, @Nullable AggregateKey aggregate, @Nullable UUID eventId) {
        return new Decision(/* done= */ false, explanation, aggregate, eventId);
    }

    public Decision followedBy(String sentence) {
        return new Decision(
                done,
                explanation + " " + sentence,
                detail + " " + sentence,
                aggregate,
                eventId,
                skipped,
                originId,
                discarded);
    }

    /** Gives the caller other words than the audit. */
    public Decision shownAs(String text) {
        return new Decision(done, text, detail, aggregate, eventId, skipped, originId, discarded);
    }

    public Decision skipping(Optional<SkippedCopy> copy) {
        return new Decision(done, explanation, detail, aggregate, eventId, copy, originId, discarded);
    }

    public Decision withOrigin(Optional<String> original) {
        return new Decision(done, explanation, detail, aggregate, eventId, skipped, original, discarded);
    }

    public Decision discarding(EventInfo event) {
        return new Decision(done, explanation, detail, aggregate, eventId, skipped, originId, Optional.of(event));
    }
}
