package org.eeoutbox.relay.consumer;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.AttemptMetadata;

/**
 * What a consumer is told about one call.
 *
 * @param number counts from 1
 * @param last whether an ordinary failure of the call would quarantine, skip or nack the event
 * @param request the id of the operator's request to reprocess the event, if the call carries one out
 * @param knownAsLast set when the consumer has read that this attempt is the last, and so may have acted on it
 */
public record Attempt(int number, boolean last, Optional<UUID> request, AtomicBoolean knownAsLast) {

    public Attempt(int number, boolean last, Optional<UUID> request) {
        this(number, last, request, new AtomicBoolean());
    }

    EventMetadata describe(EventMetadata event) {
        return new AttemptMetadata(event, number, last, () -> knownAsLast.set(true));
    }
}
