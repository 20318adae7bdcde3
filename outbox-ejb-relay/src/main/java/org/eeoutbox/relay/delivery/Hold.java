package org.eeoutbox.relay.delivery;

import static java.util.stream.Collectors.toSet;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.tenant.TenantNames;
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
    private final BiConsumer<String, ShardId> wakeRelay;
    private final boolean idempotent;
    private final boolean receives;

    /** The relay is woken by its store's name. */
    Hold(Dispatcher dispatcher, String incoming, String consumer, BiConsumer<String, ShardId> wakeRelay) {
        this.dispatcher = dispatcher;
        this.consumer = consumer;
        this.channel = Parking.channel(incoming, consumer);
        this.wakeRelay = wakeRelay;
        this.idempotent = dispatcher.isIdempotent(incoming, consumer);
        this.receives = !dispatcher.isLocal(incoming);
    }

    /** The channel of the copies. */
    String channel() {
        return channel;
    }

    /** Whether an event is known to have no queue to wait behind. */
    boolean isClear(Route route, EmptyQueues queues) {
        return route.queues().stream().allMatch(queue -> queues.contains(this, queue));
    }

    Set<Aggregate> withoutQueue(Tables store, Set<Aggregate> aggregates) {
        return aggregates.isEmpty()
                ? Set.of()
                : store
                        .parking()
                        .get()
                        .withoutQueue(aggregates.stream().map(this::key).collect(toSet()))
                        .stream()
                        .map(key -> new Aggregate(key.type(), key.id()))
                        .collect(toSet());
    }

    private AggregateKey key(Aggregate aggregate) {
        return new AggregateKey(channel, aggregate.type(), aggregate.id());
    }

    /** Decides for one of the route's queues. The copy is made only if that exists. */
    Decision decide(Route route, Route.Queue queue, Supplier<OutboxMessage> copy) {
        Parking parking = queue.store().parking().get();
        AggregateKey key = key(queue.aggregate());
        Parking.State state = parking.state(key);
        if (state == Parking.State.EMPTY) {
            return Decision.CALL;
        }
        OutboxMessage message = copy.get();
        EventOrder order = new EventOrder(message.headers());
        if (isOrderedByInbox(order) && parking.hasLater(key, order)) {
            boolean parked = Stream.concat(Stream.of(id(message)), CopyId.inEarlierRelease(message).stream())
                    .anyMatch(parking::contains);
            return parked ? Decision.PARKED_ALREADY : callEarly(route, parking.first(key, MAX_COMPARED), order);
        }
        // One copy settles it for nearly all events.
        if (arrivedBefore(order, parking.first(key, 1)) && arrivedBefore(order, parking.first(key, MAX_COMPARED))) {
            return Decision.CALL;
        }
        return state == Parking.State.DRAINING ? Decision.WAIT : Decision.PARK;
    }

    private static boolean arrivedBefore(EventOrder event, List<EventOrder> copies) {
        return copies.stream().allMatch(event::arrivedBefore);
    }

    /** The inbox takes any event as the first of an aggregate that it does not know, or has forgotten. */
    private Decision callEarly(Route route, List<EventOrder> queue, EventOrder event) {
        expect(
                route,
                queue.stream().filter(copy -> copy.precedes(event)).findFirst().orElse(event));
        return Decision.CALL;
    }

    /** Without a tenant there is no inbox to tell. */
    private void expect(Route route, EventOrder event) {
        if (route.admitted()) {
            route.scope().run(() -> dispatcher.support().expect(ParkedCopy.metadata(event.headers()), consumer));
        }
    }

    /**
     * Whether a copy that was parked without a known tenant has to wait for the tenant's own queue. That queue is older, since
     * no event joins it while this copy is parked, unless the event may pass the copy.
     */
    boolean followsOwnQueue(Route route, Tables store, OutboxMessage copy) {
        String tenant = route.owned().tenant();
        if (tenant == null || !route.admitted() || !copy.ordered()) {
            return false;
        }
        Aggregate stored = new Aggregate(copy.aggregateType(), copy.aggregateId());
        boolean qualified = stored.id().startsWith(TenantNames.prefix(tenant));
        if (qualified && store.is(route.parksIn())) {
            return false;
        }
        EventOrder order = new EventOrder(copy.headers());
        // A listed store may be in the default store's database, where the copy finds itself.
        return route.parksIn().parking().get().first(key(qualified ? stored : stored.of(tenant)), 1).stream()
                .anyMatch(first -> !first.equals(order) && !order.precedes(first) && !order.arrivedBefore(first));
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
    UUID parkFailed(Route route, OutboxMessage copy, @Nullable OutboxEvent row) {
        Optional.of(new EventOrder(copy.headers()))
                .filter(this::isOrderedByInbox)
                .ifPresent(order -> expect(route, order));
        return park(route.parksIn(), copy, row);
    }

    /**
     * Returns the copy's id.
     *
     * @param row from which the copy is made; null for a broker's message
     * @throws Run.Abandoned if an operator has removed or changed the row
     */
    UUID park(Tables store, OutboxMessage copy, @Nullable OutboxEvent row) {
        UUID id = id(copy);
        boolean sorted = isOrderedByInbox(new EventOrder(copy.headers()));
        wakeRelay.accept(
                store.name(), store.parking().get().park(id, copy, sorted, row).orElseThrow(Run.Abandoned::new));
        return id;
    }

    private UUID id(OutboxMessage copy) {
        return CopyId.of(copy, idempotent);
    }
}
