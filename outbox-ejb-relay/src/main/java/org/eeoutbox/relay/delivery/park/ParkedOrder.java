package org.eeoutbox.relay.delivery.park;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.rules.CallVerdict;

/**
 * Decides whether an event must wait behind its aggregate's parked events, for one consumer. Thread-safe.
 *
 * <p>An event may overtake the queue in two cases. One is the redelivery of an event that is older than the queue,
 * whose effect would otherwise come last. The other, with {@code order=reject}, is an event that the queue may be
 * waiting for. The inbox then keeps the order, and such an event is parked outside the queue if it fails.
 * No event overtakes an earlier one that a catch-up has yet to deliver.
 *
 * <p>While the relay is delivering the last few copies, a new event waits for up to a second instead of being parked,
 * so that a busy aggregate returns to direct delivery. If an operator discards, skips, repairs or erases a local event
 * during its call, no copy is made and no further consumer is called.
 *
 * <p>Offsets start again in a recreated or mirrored topic. A Kafka record without a sequence therefore counts as a
 * redelivery only if its timestamp is not later than those of the parked events, and the inbox has its id. Without an
 * inbox only the timestamp counts.
 *
 * <p>Looking for a queue costs each consumer one query per local claim or batch, or else per event.
 */
public record ParkedOrder(ConsumerParking own) {

    /** The maximum number of parked copies that are compared with a possibly redelivered event. */
    private static final int MAX_COMPARED = 1_000;

    /**
     * A queue that an event must not pass.
     *
     * @param verdict why the consumer is not called
     *
     */
    public record Ahead(CallVerdict verdict, Route.Queue queue) {}

    /**
     * Looks for parked events that must come first.
     *
     * @param copy builds the event's copy for a queue
     */
    public Optional<Ahead> find(Route route, Function<Route.Queue, OutboxMessage> copy) {
        for (Route.Queue queue : route.queues()) {
            Optional<CallVerdict> verdict = examine(route, queue, () -> copy.apply(queue));
            if (verdict.isPresent()) {
                return Optional.of(new Ahead(verdict.get(), queue));
            }
        }
        return Optional.empty();
    }

    /** Whether the event's aggregate is known to have no parked copies. */
    public boolean isClear(Route route, EmptyQueues queues) {
        return route.queues().stream().allMatch(queue -> queues.contains(own, queue));
    }

    /** Whether a scheduled event has to wait for earlier ones that were parked during a pause. Only such an event costs a query. */
    public boolean followsScheduled(Route route) {
        return route.isScheduled()
                && route.parksIn()
                        .parking()
                        .get()
                        .hasScheduled(own.key(route.home().aggregate()));
    }

    /** Whether an event's aggregate has parked events. That takes a query. */
    public boolean hasQueue(Route route) {
        return route.queues().stream()
                .anyMatch(queue ->
                        queue.store().parking().get().state(own.key(queue.aggregate())) != Parking.State.EMPTY);
    }

    /**
     * Whether a copy that was parked while its tenant was unknown must wait for the copies that are parked under that
     * tenant. Those are older, since an event joins them while this copy is parked only if it may overtake this copy.
     */
    public boolean followsOwnQueue(Route route, StoreHandle store, OutboxMessage copy) {
        String tenant = route.owned().tenant();
        if (tenant == null || !route.admitted() || !copy.ordered()) {
            return false;
        }
        Aggregate stored = new Aggregate(copy.aggregateType(), copy.aggregateId());
        boolean qualified = QualifiedId.belongsTo(stored.id(), tenant);
        if (qualified && store.is(route.parksIn())) {
            return false;
        }
        EventOrder order = new EventOrder(copy.headers());
        // A tenant store may share the default store's tables, so the query can return this very copy.
        return route.parksIn().parking().get().first(own.key(qualified ? stored : stored.of(tenant)), 1).stream()
                .anyMatch(first -> !first.equals(order) && !order.precedes(first) && !order.arrivedBefore(first));
    }

    /**
     * Decides whether an event must wait behind a queue of parked copies.
     *
     * @param copy builds the event's copy for the comparison; called only if the queue is not empty
     * @return why the consumer is not called; empty if it may be called
     */
    private Optional<CallVerdict> examine(Route route, Route.Queue queue, Supplier<OutboxMessage> copy) {
        Parking parking = queue.store().parking().get();
        AggregateKey key = own.key(queue.aggregate());
        Parking.State state = parking.state(key);
        if (state == Parking.State.EMPTY) {
            return Optional.empty();
        }
        OutboxMessage message = copy.get();
        EventOrder order = new EventOrder(message.headers());
        if (own.isOrderedByInbox(order) && parking.hasLater(key, order)) {
            boolean parked = Stream.concat(Stream.of(own.id(message)), CopyId.inEarlierRelease(message).stream())
                    .anyMatch(parking::contains);
            if (parked) {
                return Optional.of(CallVerdict.DONE);
            }
            if (parking.hasEarlierMissed(key, order)) {
                return Optional.of(CallVerdict.NotCalled.QUEUE_IS_BLOCKED);
            }
            expectFirst(route, parking.first(key, MAX_COMPARED), order);
            return Optional.empty();
        }
        // The first copy decides for nearly all events, so the whole queue is rarely read.
        if (arrivedBefore(order, parking.first(key, 1))
                && !parking.hasEarlierMissed(key, order)
                && arrivedBefore(order, parking.first(key, MAX_COMPARED))
                && !isNewToInbox(route, order)) {
            return Optional.empty();
        }
        return Optional.of(
                state == Parking.State.DRAINING
                        ? CallVerdict.NotCalled.QUEUE_DRAINS
                        : CallVerdict.NotCalled.QUEUE_IS_BLOCKED);
    }

    private static boolean arrivedBefore(EventOrder event, List<EventOrder> copies) {
        return copies.stream().allMatch(event::arrivedBefore);
    }

    /**
     * Whether an event without a sequence is missing from the consumer's inbox. In a mirrored or recreated topic, a new
     * record can have the offset and the time of a redelivery.
     */
    private boolean isNewToInbox(Route route, EventOrder event) {
        return own.consumer.isIdempotent()
                && route.admitted()
                && event.position().isEmpty()
                && !own.consumer.hasProcessed(route.event().metadata(), route.scope());
    }

    /**
     * Makes the inbox expect the aggregate's earliest event, which is a parked copy or this event. The inbox would
     * otherwise accept this event as the first of an aggregate that it does not know, or has forgotten.
     */
    private void expectFirst(Route route, List<EventOrder> queue, EventOrder event) {
        own.expect(
                route,
                queue.stream().filter(copy -> copy.precedes(event)).findFirst().orElse(event));
    }
}
