package org.eeoutbox.operations;

import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * An event in a list, named as its producer and its consumers know it, also where it is {@linkplain ParkedEvent parked}.
 *
 * @param eventId the event's own id, which need not be a UUID; that of {@code stored} for a record that had none
 * @param eventSequence the event's own sequence; empty if it is unordered, or if that is unknown
 * @param channel where it was fired or received
 * @param consumer for whom it is parked, or else whose error it has
 * @param stored the row with the state and the error, whose id the operations take
 */
@NullMarked
public record ListedEvent(
        String eventId, OptionalLong eventSequence, String channel, Optional<String> consumer, EventInfo stored) {}
