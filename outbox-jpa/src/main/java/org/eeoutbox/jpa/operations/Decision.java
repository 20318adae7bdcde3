package org.eeoutbox.jpa.operations;

import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Outcome;

/**
 * What was decided about one event or aggregate, for the answer and for the audit. The subjects may be null.
 *
 * @param originId of a parked copy, the id of the event that was received
 */
record Decision(
        boolean done,
        String explanation,
        AggregateKey aggregate,
        UUID eventId,
        Optional<SkippedCopy> skipped,
        Optional<String> originId) {

    /** How the audit begins what was refused. */
    static final String NOTHING_DONE = "Nothing was done. ";

    Decision(boolean done, String explanation, AggregateKey aggregate, UUID eventId) {
        this(done, explanation, aggregate, eventId, Optional.empty(), Optional.empty());
    }

    Decision skipping(Optional<SkippedCopy> copy) {
        return new Decision(done, explanation, aggregate, eventId, copy, originId);
    }

    Decision of(Optional<String> original) {
        return new Decision(done, explanation, aggregate, eventId, skipped, original);
    }

    Outcome outcome() {
        return new Outcome(done, explanation);
    }

    String detail() {
        return done ? explanation : NOTHING_DONE + explanation;
    }
}
