package org.eeoutbox.jpa.operations.audit;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.store.copies.SkippedCopies;
import org.eeoutbox.operations.EventInfo;
import org.jspecify.annotations.Nullable;

/**
 * What the audit records of a parked copy that is skipped or discarded, for {@link SkippedCopies}.
 *
 * @param sequence its number among its aggregate's copies; empty if it is unordered
 * @param origin where its producer has placed the event; empty if nowhere
 */
public record SkippedCopy(OptionalLong sequence, Optional<Position> origin) {

    /**
     * What to record of an event that is about to be skipped or discarded. Empty if it is no copy or only a request to reprocess,
     * or if the record would not identify the producer's event.
     */
    public static Optional<SkippedCopy> of(NamedEvent named) {
        EventInfo event = named.row();
        if (!Copies.isCopy(event)) {
            return Optional.empty();
        }
        Map<String, String> headers = named.headers();
        Optional<Position> origin = new EventOrder(headers).position();
        boolean identified = !ReprocessRequest.isMarked(headers)
                && headers.containsKey(ParkingChannel.ORIGINAL_ID)
                && origin.stream()
                        .map(Position::aggregateId)
                        // A producer that knew no tenant has counted under the plain id.
                        .allMatch(id -> id.equals(event.aggregate().id()) || id.equals(event.plainAggregateId()));
        return identified ? Optional.of(new SkippedCopy(event.sequence(), origin)) : Optional.empty();
    }

    void addTo(Map<String, @Nullable Object> columns) {
        sequence.ifPresent(number -> columns.put("copy_sequence", number));
        columns.put("origin_source", origin.map(SkippedCopies::source).orElse(null));
        columns.put("origin_sequence", origin.map(Position::sequence).orElse(null));
    }
}
