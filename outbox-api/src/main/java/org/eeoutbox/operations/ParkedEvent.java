package org.eeoutbox.operations;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The copy of a received event that is stored for one consumer, because that consumer failed on it or on an earlier event
 * of its aggregate. It is an event like any other, on the channel {@code <channel>@<consumer>}.
 *
 * @param event the copy, which has an id, a sequence and a time of its own
 * @param channel where the original was received, as {@code @Incoming} names it
 * @param consumer the only consumer that gets the copy
 * @param originalId the original's CloudEvents id; empty for a record that had none
 */
@NullMarked
public record ParkedEvent(EventInfo event, String channel, String consumer, Optional<String> originalId) {}
