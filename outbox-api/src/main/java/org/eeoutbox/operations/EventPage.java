package org.eeoutbox.operations;

import java.util.List;
import java.util.Optional;

/**
 * A part of a list.
 *
 * @param events about in the order of their occurrence, and those of one aggregate in sequence; quarantined and published ones
 *     by the time at which they became so. Unmodifiable
 * @param next where the next part begins, for {@link OutboxOperations#find}; empty if this is the last. To be handed
 *     back as it is
 */
public record EventPage(List<EventInfo> events, Optional<String> next) {

    /**
     * Copies the list.
     *
     * @param events any list
     * @param next as above
     */
    public EventPage {
        events = List.copyOf(events);
    }
}
