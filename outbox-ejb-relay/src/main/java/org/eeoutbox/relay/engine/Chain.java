package org.eeoutbox.relay.engine;

import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.spi.OutboxStore.Claimed;

/**
 * Whose events leave one after the other: an aggregate's, or an unordered event by itself. An aggregate's replayed events,
 * its scheduled ones and its requests to reprocess stand in nobody's way, and keep their order among themselves.
 *
 * @param event its id if it is by itself; else {@code null}, as the others are for that
 */
record Chain(UUID event, Kind kind, String aggregateType, String aggregateId) {

    enum Kind {
        SEQUENCED,
        REPLAYED,
        SCHEDULED,
        REQUESTED
    }

    boolean isOfOne() {
        return event != null;
    }

    static Chain of(Claimed claimed) {
        OutboxEvent event = claimed.event();
        OutboxMessage message = event.message();
        if (event.sequence().isPresent()) {
            return of(claimed.isReplay() ? Kind.REPLAYED : Kind.SEQUENCED, message);
        }
        if (ReprocessRequest.isMarked(message.headers())) {
            return of(Kind.REQUESTED, message);
        }
        return message.availableAt().isPresent()
                ? of(Kind.SCHEDULED, message)
                : new Chain(event.id(), null, null, null);
    }

    private static Chain of(Kind kind, OutboxMessage message) {
        return new Chain(null, kind, message.aggregateType(), message.aggregateId());
    }
}
