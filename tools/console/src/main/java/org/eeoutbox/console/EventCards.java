package org.eeoutbox.console;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.EventView;

/**
 * The parts of an event's page, which are the same whether it is opened by the event's id or by a parked copy's.
 *
 * @param cards one for each row that has not been delivered
 * @param otherConsumers those without a card
 */
record EventCards(
        List<Card> cards, List<ConsumerView> otherConsumers, boolean listsAllConsumers, boolean hasNoConsumers) {

    /**
     * The event itself, or what one consumer has of it.
     *
     * @param consumer for which it is parked, or whose error it has
     * @param remark what its state alone does not explain
     * @param blocks whether the aggregate's later events wait for it
     */
    record Card(
            EventInfo event,
            Optional<String> consumer,
            Optional<String> remark,
            Optional<String> stackTrace,
            Optional<EventDetails.Block> block,
            boolean blocks) {}

    static EventCards of(Backend backend, Queries.Details page) {
        List<ConsumerView> consumers = page.view().map(EventView::consumers).orElse(List.of());
        Set<UUID> rows = new LinkedHashSet<>(List.of(page.event().id()));
        page.view().flatMap(EventView::stored).ifPresent(own -> rows.add(own.id()));
        page.copies().forEach(copy -> rows.add(copy.event().id()));
        for (ConsumerView consumer : consumers) {
            consumer.copy().ifPresent(copy -> rows.add(copy.id()));
            consumer.reprocessing().flatMap(ConsumerView::copy).ifPresent(request -> rows.add(request.id()));
        }
        List<Card> cards = new ArrayList<>();
        for (UUID id : rows) {
            backend.operations
                    .show(id)
                    .filter(row -> row.event().state() != EventState.PUBLISHED)
                    .ifPresent(row -> cards.add(card(backend, row, consumers)));
        }
        cards.sort(Comparator.comparing(card -> card.consumer().orElse("")));
        List<ConsumerView> others = new ArrayList<>(consumers);
        cards.forEach(card -> others.removeIf(consumer -> describes(card, consumer)));
        return new EventCards(
                cards, others, others.size() == consumers.size(), page.view().isPresent() && consumers.isEmpty());
    }

    private static Card card(Backend backend, EventDetails row, List<ConsumerView> consumers) {
        EventInfo event = row.event();
        Optional<EventDetails.Block> block = row.block().filter(EventDetails.Block::held);
        return new Card(
                event,
                new Queries(backend).finder().listed(event).consumer(),
                remark(event, consumers),
                backend.operations.stackTrace(event.id()),
                block,
                block.isPresent() && block.get().eventId().equals(event.id()));
    }

    private static Optional<String> remark(EventInfo row, List<ConsumerView> consumers) {
        for (ConsumerView consumer : consumers) {
            if (consumer.reprocessing().filter(request -> hasCopy(request, row)).isPresent()) {
                return Optional.of("This is an operator's request to process the event again.");
            }
            boolean unusual =
                    consumer.state() == ConsumerView.State.PROCESSED || consumer.state() == ConsumerView.State.SKIPPED;
            if (unusual && hasCopy(consumer, row)) {
                return Optional.of(consumer.explanation());
            }
        }
        return Optional.empty();
    }

    private static boolean describes(Card card, ConsumerView consumer) {
        if (ParkingChannel.parse(card.event().aggregate().channel()).isPresent()) {
            return hasCopy(consumer, card.event());
        }
        return card.consumer().equals(Optional.of(consumer.name())) && consumer.state() != ConsumerView.State.SKIPPED;
    }

    private static boolean hasCopy(ConsumerView consumer, EventInfo row) {
        return consumer.copy().filter(copy -> copy.id().equals(row.id())).isPresent();
    }
}
