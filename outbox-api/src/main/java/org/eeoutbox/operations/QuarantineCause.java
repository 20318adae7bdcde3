package org.eeoutbox.operations;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * Quarantined events that failed in the same way.
 *
 * @param channel their channel
 * @param type their event type
 * @param errorKind their {@linkplain EventInfo.Failure#kind() kind of failure}
 * @param events their exact number
 * @param first when the first was quarantined
 * @param last when the last was quarantined
 * @param sampleError the start of one of their error messages
 */
@NullMarked
public record QuarantineCause(
        String channel, String type, String errorKind, long events, Instant first, Instant last, String sampleError) {

    /**
     * Selects this group, for a search or a bulk operation.
     *
     * @return criteria that also match events quarantined later for the same cause
     */
    public EventCriteria criteria() {
        return EventCriteria.in(EventState.QUARANTINED)
                .channel(channel)
                .type(type)
                .errorKind(errorKind);
    }
}
