package org.eeoutbox.relay.consumer;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.AttemptMetadata;
import org.eeoutbox.internal.consumer.SharedTransaction;

/**
 * Describes one attempt to deliver an event, as the consumer sees it in {@link EventMetadata}.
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

    /**
     * Adds this attempt to an event's metadata. In a batch, {@code isLastAttempt()} throws instead of returning true,
     * since a batched call may be repeated.
     */
    EventMetadata describe(EventMetadata event, Optional<SharedTransaction> batch) {
        return new AttemptMetadata(event, number, last, () -> {
            if (batch.isPresent()) {
                batch.get().noteDifference("it asks whether its only attempt is the last");
                throw new IllegalStateException(
                        "This call is part of a batch, and is repeated alone as the last attempt.");
            }
            knownAsLast.set(true);
        });
    }
}
