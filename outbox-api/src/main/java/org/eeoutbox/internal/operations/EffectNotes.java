package org.eeoutbox.internal.operations;

import java.util.List;
import java.util.Set;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.OutboxInspection;

/** Explains why an operation on many events has no effect, or none yet, which its counts do not show. */
public interface EffectNotes {

    /**
     * Explains a replay or a retry. Call it first, since the operation changes what the criteria select.
     *
     * @param criteria the published events of a replay, or the quarantined ones of a retry
     * @return sentences for an operator; empty if nothing is known to be in the way
     */
    List<String> beforeSending(EventCriteria criteria);

    /**
     * Explains a catch-up.
     *
     * @param criteria its published events
     * @param types the types that it has selected; empty for all
     * @param consumer its consumer
     * @param missed how many missed events it has found
     * @return sentences for an operator; empty if nothing is known to be in the way
     */
    List<String> afterCatchUp(EventCriteria criteria, Set<String> types, String consumer, long missed);

    /**
     * Calls {@link #beforeSending(EventCriteria)} if the inspection is the outbox's own.
     *
     * @param inspection of the events' store
     * @param criteria the events
     * @return no sentences for another implementation
     */
    static List<String> beforeSending(OutboxInspection inspection, EventCriteria criteria) {
        return inspection instanceof EffectNotes notes ? notes.beforeSending(criteria) : List.of();
    }
}
