package org.eeoutbox.jpa.operations.tables;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.ListedEvent;

/**
 * The row of an event or of a parked copy, with its links to the original event and to the event that blocks it.
 *
 * @param headers those of a copy, which say what it is a copy of; none for other events. They must not reach a viewer
 * @param heldAt the event that blocked its aggregate when the row was read
 * @param heldSequence that event's sequence
 * @param failedConsumer whose error the row has
 */
public record LinkedRow(
        EventInfo info,
        Map<String, String> headers,
        Optional<UUID> heldAt,
        long heldSequence,
        Optional<String> failedConsumer) {

    public UUID id() {
        return info.id();
    }

    public String channel() {
        return info.aggregate().channel();
    }

    public AggregateRef aggregate() {
        return new AggregateRef(info.aggregate().type(), info.plainAggregateId(), info.tenant());
    }

    public boolean isCopy() {
        return Copies.isCopy(info);
    }

    /** Names a copy by its event and its consumer. */
    ListedEvent listed() {
        ParkingChannel parked = ParkingChannel.parse(channel()).orElse(null);
        if (parked == null) {
            return new ListedEvent(id().toString(), info.sequence(), channel(), failedConsumer, info);
        }
        return new ListedEvent(
                originalId().orElse(id().toString()),
                origin().map(position -> OptionalLong.of(position.sequence())).orElse(OptionalLong.empty()),
                parked.channel(),
                Optional.of(parked.consumer()),
                info);
    }

    public boolean isPublished() {
        return info.state() == EventState.PUBLISHED;
    }

    public boolean isReplay() {
        return info.waiting()
                .filter(waiting -> waiting.reason().equals(Waiting.REPLAY))
                .isPresent();
    }

    /** Quarantined, and no longer in its aggregate's way. */
    public boolean isSkipped() {
        return info.state() == EventState.QUARANTINED
                && info.sequence().isPresent()
                && !heldAt.equals(Optional.of(id()));
    }

    public Optional<UUID> blockedBy() {
        boolean queued = info.state() != EventState.QUARANTINED && !isReplay();
        return heldAt.filter(blocker -> queued && info.sequence().orElse(0) > heldSequence);
    }

    /** The id under which a copy's event was received. */
    public Optional<String> originalId() {
        return Optional.ofNullable(headers.get(ParkingChannel.ORIGINAL_ID));
    }

    /** How the inbox identifies a copy's event; empty if it cannot. */
    public Optional<ReceivedEvent> received() {
        try {
            return ReceivedEvent.ofCloudEvent(name -> headers.get("ce." + name));
        } catch (OutboxMessageException e) {
            return Optional.empty();
        }
    }

    /** Where its producer has placed a copy's event. */
    public Optional<Position> origin() {
        return new EventOrder(headers).position();
    }

    /** When a copy's event was fired. */
    public Optional<Instant> originalTime() {
        return new EventOrder(headers).time();
    }

    /** Whether it is an operator's request to process an event again. */
    public boolean isRequest() {
        return ReprocessRequest.repeatsEffect(headers);
    }

    /** Whether a copy only keeps its aggregate's order, since its consumer has no method for the event. */
    public boolean isPlaceholder() {
        return !headers.containsKey(ParkingChannel.METHOD)
                && (headers.containsKey("outbox.taken-by") || headers.containsKey("outbox.unknown-to"));
    }
}
