package org.eeoutbox.relay.delivery;

import static java.util.stream.Collectors.toSet;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.delivery.Aggregates.Aggregate;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/**
 * Parks the events of one consumer, and decides which of them wait behind their aggregate's queue of parked ones. Thread-safe.
 *
 * <p>An event passes the queue in two cases. A redelivery from before the queue does, since behind it, its effect would come
 * last. And where the inbox rejects gaps, an event does that the queue may be waiting for. The inbox then keeps the order, and
 * such an event is parked outside the queue if it fails.
 */
final class Hold {

    /** How much of a long queue is compared with a redelivery. */
    private static final int MAX_COMPARED = 1_000;

    /** What to do with an event. */
    enum Decision {
        CALL,
        /** The queue will soon be empty, unless the event joins it. */
        WAIT,
        PARK,
        PARKED_ALREADY
    }

    private final Dispatcher dispatcher;
    private final String consumer;
    private final String channel;
    private final Supplier<Parking> parking;
    private final Consumer<ShardId> wakeRelay;
    private final boolean idempotent;
    private final boolean receives;

    Hold(
            Dispatcher dispatcher,
            String incoming,
            String consumer,
            Supplier<Parking> parking,
            Consumer<ShardId> wakeRelay) {
        this.dispatcher = dispatcher;
        this.consumer = consumer;
        this.channel = Parking.channel(incoming, consumer);
        this.parking = parking;
        this.wakeRelay = wakeRelay;
        this.idempotent = dispatcher.isIdempotent(incoming, consumer);
        this.receives = !dispatcher.isLocal(incoming);
    }

    /** The channel of the copies. */
    String channel() {
        return channel;
    }

    /** Whether an event is known to have no queue to wait behind. */
    boolean isClear(EventMetadata event, EmptyQueues queues) {
        return Aggregates.ordering(event)
                .map(aggregate -> queues.contains(this, aggregate))
                .orElse(true);
    }

    Set<Aggregate> withoutQueue(Set<Aggregate> aggregates) {
        return aggregates.isEmpty()
                ? Set.of()
                : parking.get().withoutQueue(aggregates.stream().map(this::key).collect(toSet())).stream()
                        .map(key -> new Aggregate(key.type(), key.id()))
                        .collect(toSet());
    }

    private AggregateKey key(Aggregate aggregate) {
        return new AggregateKey(channel, aggregate.type(), aggregate.id());
    }

    /** The copy is made only if there is a queue. */
    Decision decide(EventMetadata event, Supplier<OutboxMessage> copy) {
        AggregateKey key = Aggregates.ordering(event).map(this::key).orElse(null);
        Parking.State state = key == null ? Parking.State.EMPTY : parking.get().state(key);
        if (key == null || state == Parking.State.EMPTY) {
            return Decision.CALL;
        }
        OutboxMessage message = copy.get();
        EventOrder order = new EventOrder(message.headers());
        if (isOrderedByInbox(order) && parking.get().hasLater(key, order)) {
            boolean parked = Stream.concat(Stream.of(id(message)), CopyId.inEarlierRelease(message).stream())
                    .anyMatch(parking.get()::contains);
            return parked ? Decision.PARKED_ALREADY : callEarly(key, order);
        }
        // One copy settles it for nearly all events.
        if (arrivedBefore(order, key, 1) && arrivedBefore(order, key, MAX_COMPARED)) {
            return Decision.CALL;
        }
        return state == Parking.State.DRAINING ? Decision.WAIT : Decision.PARK;
    }

    private boolean arrivedBefore(EventOrder event, AggregateKey key, int copies) {
        return parking.get().first(key, copies).stream().allMatch(event::arrivedBefore);
    }

    /** The inbox takes any event as the first of an aggregate that it does not know, or has forgotten. */
    private Decision callEarly(AggregateKey key, EventOrder event) {
        List<EventOrder> queue = parking.get().first(key, MAX_COMPARED);
        expect(queue.stream().filter(copy -> copy.precedes(event)).findFirst().orElse(event));
        return Decision.CALL;
    }

    private void expect(EventOrder event) {
        dispatcher.support().expect(ParkedCopy.metadata(event.headers()), consumer);
    }

    private boolean isOrderedByInbox(EventOrder event) {
        return receives
                && idempotent
                && dispatcher.support().rejectsGaps(consumer)
                && event.position()
                        .filter(position -> position.previousSequence().isPresent())
                        .isPresent();
    }

    /** Like {@link #park}, after a failure, which the inbox may not have seen. */
    UUID parkFailed(OutboxMessage copy, @Nullable OutboxEvent row) {
        Optional.of(new EventOrder(copy.headers()))
                .filter(this::isOrderedByInbox)
                .ifPresent(this::expect);
        return park(copy, row);
    }

    /**
     * Returns the copy's id.
     *
     * @param row from which the copy is made; null for a broker's message
     * @throws Run.Abandoned if an operator has removed or changed the row
     */
    UUID park(OutboxMessage copy, @Nullable OutboxEvent row) {
        UUID id = id(copy);
        boolean sorted = isOrderedByInbox(new EventOrder(copy.headers()));
        wakeRelay.accept(parking.get().park(id, copy, sorted, row).orElseThrow(Run.Abandoned::new));
        return id;
    }

    private UUID id(OutboxMessage copy) {
        return CopyId.of(copy, idempotent);
    }
}
