package org.eeoutbox.internal.operations;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.ParkedEvent;
import org.eeoutbox.operations.SearchResult;

/** Finds what an operator means by an id, in one store. */
public record Finder(OutboxOperations operations, OutboxInspection inspection) {

    /**
     * All that a tool shows of one event.
     *
     * @param parked the event itself if it is a copy, and the other copies of the event that was asked for
     * @param view for a copy, that of its original
     * @param notes what has limited the view
     */
    public record Found(
            EventDetails details,
            List<ParkedEvent> parked,
            Optional<String> stackTrace,
            Optional<EventView> view,
            List<String> notes) {}

    /**
     * Finds an event. The id of a received event leads to its first parked copy. A repair needs these details, so they are
     * returned even if the larger query for the view fails.
     *
     * @param uuid the id, if it is a UUID
     * @param id the id as a text
     * @param viewFailure words the note for that failure
     * @return empty if the store has no such event
     */
    public Optional<Found> event(Optional<UUID> uuid, String id, Function<OutboxStoreException, String> viewFailure) {
        List<ParkedEvent> parked = operations.parked(id);
        EventDetails details = uuid.flatMap(operations::show)
                .or(() -> parked.stream()
                        .findFirst()
                        .flatMap(copy -> operations.show(copy.event().id())))
                .orElse(null);
        if (details == null) {
            return Optional.empty();
        }
        UUID shown = details.event().id();
        Optional<String> stackTrace = operations.stackTrace(shown);
        try {
            SearchResult found = inspection.search(shown.toString(), Optional.empty());
            return Optional.of(new Found(
                    details, parked, stackTrace, found.events().stream().findFirst(), found.notes()));
        } catch (OutboxStoreException e) {
            return Optional.of(new Found(details, parked, stackTrace, Optional.empty(), List.of(viewFailure.apply(e))));
        }
    }

    /**
     * The aggregates of one type in a search's result, as for the words "order 42".
     *
     * @param type the aggregates' type
     * @param found the result of searching for the id
     * @return in the order of that result
     */
    public static List<AggregateRef> ofType(String type, SearchResult found) {
        return found.aggregates().stream()
                .filter(aggregate -> aggregate.type().equals(type))
                .toList();
    }
}
