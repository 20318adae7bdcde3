package org.eeoutbox.internal.operations;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.ParkedEvent;
import org.eeoutbox.operations.SearchResult;

/** Finds what an operator means by an id, in one store. */
public record Finder(OutboxOperations operations, OutboxInspection inspection) {

    /**
     * All that a tool shows of one event.
     *
     * @param listed its own id and sequence, and its consumer
     * @param parked the event itself if it is a copy, and the other copies of the event that was asked for
     * @param view for a copy, that of its original
     * @param notes what has limited the view
     */
    public record Found(
            EventDetails details,
            ListedEvent listed,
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
        ListedEvent listed = listed(details.event());
        Optional<String> stackTrace = operations.stackTrace(shown);
        try {
            SearchResult found = inspection.search(shown.toString(), Optional.empty());
            return Optional.of(new Found(
                    details, listed, parked, stackTrace, found.events().stream().findFirst(), found.notes()));
        } catch (OutboxStoreException e) {
            return Optional.of(
                    new Found(details, listed, parked, stackTrace, Optional.empty(), List.of(viewFailure.apply(e))));
        }
    }

    /**
     * Names a row's event.
     *
     * @param row an event or a parked copy
     * @return with the row's own id, if it has left the tables meanwhile
     */
    public ListedEvent listed(EventInfo row) {
        Optional<ParkingChannel> parked = ParkingChannel.parse(row.aggregate().channel());
        Optional<ListedEvent> found = parked.isPresent() || row.hasFailed()
                ? first(EventCriteria.in(row.state()).id(row.id()))
                : Optional.empty();
        return found.orElseGet(() -> new ListedEvent(
                row.id().toString(),
                parked.isPresent() ? OptionalLong.empty() : row.sequence(),
                parked.map(ParkingChannel::channel).orElse(row.aggregate().channel()),
                parked.map(ParkingChannel::consumer),
                row));
    }

    /**
     * Finds the row that holds an event for one consumer: its parked copy, or else the event with that consumer's error.
     *
     * @param uuid the event's id, if it is a UUID
     * @param id the same as a text
     * @param consumer its name
     * @return the row, whose id and aggregate the operations take
     * @throws OutboxOperationException unless there is exactly one
     */
    public EventInfo row(Optional<UUID> uuid, String id, String consumer) {
        String text = uuid.map(UUID::toString).orElse(id);
        List<EventInfo> copies = operations.parked(text).stream()
                .map(ParkedEvent::event)
                .filter(copy ->
                        ParkingChannel.holds(copy.aggregate().channel(), Optional.empty(), Optional.of(consumer)))
                .toList();
        if (copies.size() > 1) {
            throw new OutboxOperationException("The consumer '" + consumer + "' has several copies of event " + text
                    + ". Use the ID of one: "
                    + copies.stream().map(copy -> copy.id().toString()).collect(Collectors.joining(", ")) + ".");
        }
        return copies.stream()
                .findFirst()
                .or(() -> uuid.flatMap(own -> failed(consumer, criteria -> criteria.id(own))))
                .orElseThrow(() -> new OutboxOperationException("Event '" + text
                        + "' is not parked for the consumer '" + consumer
                        + "', and does not have that consumer's error. " + whereInstead(text, consumer)));
    }

    private String whereInstead(String id, String consumer) {
        for (EventView event : inspection.search(id, Optional.empty()).events()) {
            for (ConsumerView each : event.consumers()) {
                if (each.name().equals(consumer) && each.state() == ConsumerView.State.PROCESSED) {
                    return "That consumer has already processed it.";
                }
                if (each.name().equals(consumer) && each.state() == ConsumerView.State.DISCARDED) {
                    return each.explanation();
                }
            }
        }
        return "If the channel's consumers share the event, leave out the consumer. Search for its ID to see each consumer's state.";
    }

    /**
     * Finds the consumers' copies that an event's id stands for when no consumer is named.
     *
     * @param id an event's id
     * @return its undelivered copies; none if the id is that of a copy, or of an event that is itself unpublished
     */
    public List<EventInfo> undeliveredCopies(UUID id) {
        Optional<EventDetails> own = operations.show(id);
        if (own.isPresent() && own.get().event().state() != EventState.PUBLISHED) {
            return List.of();
        }
        return operations.parked(id.toString()).stream()
                .map(ParkedEvent::event)
                .filter(copy -> copy.state() != EventState.PUBLISHED)
                .toList();
    }

    /**
     * Finds the key under which an aggregate's events wait for one consumer.
     *
     * @param aggregate with the channel that the consumer reads
     * @param consumer its name
     * @return the same key if the consumer blocks that channel's own events, or else that of its parked ones
     */
    public AggregateKey key(AggregateKey aggregate, String consumer) {
        return failed(
                        consumer,
                        criteria -> criteria.channel(aggregate.channel())
                                .aggregateType(aggregate.type())
                                .aggregateId(aggregate.id()))
                .map(EventInfo::aggregate)
                .orElseGet(() -> new AggregateKey(
                        Parking.channel(aggregate.channel(), consumer), aggregate.type(), aggregate.id()));
    }

    private Optional<EventInfo> failed(String consumer, UnaryOperator<EventCriteria> which) {
        return first(which.apply(EventCriteria.in(EventState.WAITING).consumer(consumer)))
                .or(() -> first(
                        which.apply(EventCriteria.in(EventState.QUARANTINED).consumer(consumer))))
                .map(ListedEvent::stored);
    }

    private Optional<ListedEvent> first(EventCriteria criteria) {
        return inspection.events(criteria, 1, Optional.empty()).items().stream().findFirst();
    }

    /**
     * Orders a page of an aggregate for a reader.
     *
     * @param view the page
     * @return its blockers, and then its other events
     */
    public static List<EventView> blockersFirst(AggregateView view) {
        return view.events().stream()
                .sorted(Comparator.comparing(event -> !view.blockers().contains(event.id())))
                .toList();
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
