package org.eeoutbox.relay.delivery.park;

import static java.util.stream.Collectors.toSet;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/**
 * Parks the events of one consumer, and decides which of them wait behind their aggregate's queue of parked ones.
 * Thread-safe.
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
public final class ConsumerParking {

    /** The maximum number of parked copies that are compared with a possibly redelivered event. */
    private static final int MAX_COMPARED = 1_000;

    private final TypedConsumer consumer;
    private final String channel;
    private final BiConsumer<String, ShardId> wakeRelay;
    private final boolean present;
    private final List<FormerQueue> former;

    /**
     * Creates the parking for a consumer under its current name.
     *
     * @param wakeRelay gets the store's name and the shard of each new copy
     */
    public ConsumerParking(TypedConsumer consumer, BiConsumer<String, ShardId> wakeRelay, LongSupplier nanoClock) {
        this(consumer, consumer.name(), wakeRelay, nanoClock);
    }

    /** Creates the parking for a consumer under its current name or a former one. */
    ConsumerParking(
            TypedConsumer consumer, String name, BiConsumer<String, ShardId> wakeRelay, LongSupplier nanoClock) {
        this.consumer = consumer;
        this.channel = Parking.channel(consumer.channel().name(), name);
        this.wakeRelay = wakeRelay;
        this.present = name.equals(consumer.name());
        this.former = present ? FormerQueue.of(consumer, nanoClock) : List.of();
    }

    /** Returns the parked events that earlier releases have stored under the consumer's former names. */
    public List<FormerQueue> former() {
        return former;
    }

    /** Returns the name of the consumer's parking channel, such as {@code orders@billing}. */
    public String channel() {
        return channel;
    }

    /**
     * Whether the event's aggregate is known to have no parked copies, under the consumer's current name or a former
     * one.
     */
    public boolean isClear(Route route, EmptyQueues queues) {
        return route.queues().stream()
                .allMatch(queue ->
                        queues.contains(this, queue) && former.stream().allMatch(each -> each.isClear(queue, queues)));
    }

    /** Whether a scheduled event has to wait for earlier ones that were parked during a pause. Only such an event costs a query. */
    public boolean followsScheduled(Route route) {
        return route.isScheduled()
                && route.parksIn().parking().get().hasScheduled(key(route.home().aggregate()));
    }

    Set<Aggregate> withoutQueue(StoreHandle store, Set<Aggregate> aggregates) {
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

    /** Whether an event's aggregate has parked events. That takes a query. */
    public boolean hasQueue(Route route) {
        return route.queues().stream()
                .anyMatch(queue -> queue.store().parking().get().state(key(queue.aggregate())) != Parking.State.EMPTY);
    }

    /** Reads an aggregate's first parked copy, if it has one. */
    public Optional<EventOrder> first(Route.Queue queue) {
        return queue.store().parking().get().first(key(queue.aggregate()), 1).stream()
                .findFirst();
    }

    AggregateKey key(Aggregate aggregate) {
        return new AggregateKey(channel, aggregate.type(), aggregate.id());
    }

    /**
     * Decides whether an event must wait behind a queue of parked copies.
     *
     * @param copy builds the event's copy for the comparison; called only if the queue is not empty
     * @return why the consumer is not called; empty if it may be called
     */
    public Optional<CallVerdict> examine(Route route, Route.Queue queue, Supplier<OutboxMessage> copy) {
        Parking parking = queue.store().parking().get();
        AggregateKey key = key(queue.aggregate());
        Parking.State state = parking.state(key);
        if (state == Parking.State.EMPTY) {
            return Optional.empty();
        }
        OutboxMessage message = copy.get();
        EventOrder order = new EventOrder(message.headers());
        if (isOrderedByInbox(order) && parking.hasLater(key, order)) {
            boolean parked = Stream.concat(Stream.of(id(message)), CopyId.inEarlierRelease(message).stream())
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
        return consumer.isIdempotent()
                && route.admitted()
                && event.position().isEmpty()
                && !consumer.hasProcessed(route.event().metadata(), route.scope());
    }

    /**
     * Makes the inbox expect the aggregate's earliest event, which is a parked copy or this event. The inbox would
     * otherwise accept this event as the first of an aggregate that it does not know, or has forgotten.
     */
    private void expectFirst(Route route, List<EventOrder> queue, EventOrder event) {
        expect(
                route,
                queue.stream().filter(copy -> copy.precedes(event)).findFirst().orElse(event));
    }

    /**
     * Makes the inbox wait for an event before its successors. Does nothing unless the tenant is active, since its
     * inbox cannot be reached otherwise.
     */
    private void expect(Route route, EventOrder event) {
        if (route.admitted()) {
            consumer.expect(ParkedCopy.metadata(event.headers()), route.scope());
        }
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
        return route.parksIn().parking().get().first(key(qualified ? stored : stored.of(tenant)), 1).stream()
                .anyMatch(first -> !first.equals(order) && !order.precedes(first) && !order.arrivedBefore(first));
    }

    private boolean isOrderedByInbox(EventOrder event) {
        return !consumer.channel().isLocal() && consumer.rejectsGaps() && hasPredecessor(event);
    }

    private static boolean hasPredecessor(EventOrder event) {
        return event.position()
                .filter(position -> position.previousSequence().isPresent())
                .isPresent();
    }

    /**
     * Parks an event that the inbox may not have seen, because its call has failed or was not made. With {@code
     * order=reject}, first makes the inbox wait for that event.
     */
    public Optional<UUID> parkFailed(Route route, OutboxMessage copy, @Nullable OutboxEvent row) {
        Optional.of(new EventOrder(copy.headers()))
                .filter(this::isOrderedByInbox)
                .ifPresent(order -> expect(route, order));
        return park(route.parksIn(), copy, row);
    }

    /**
     * Stores a copy, and wakes the relay.
     *
     * @param row from which the copy is made; null for a broker's message
     * @return the copy's id; empty if an operator has removed or changed the row
     */
    public Optional<UUID> park(StoreHandle store, OutboxMessage copy, @Nullable OutboxEvent row) {
        UUID id = id(copy);
        boolean sorted = isOrderedByInbox(new EventOrder(copy.headers()));
        Optional<ShardId> shard = store.parking().get().park(id, copy, sorted, row);
        shard.ifPresent(stored -> wakeRelay.accept(store.name(), stored));
        return shard.map(stored -> id);
    }

    /** Stores a copy for another node's consumer, and returns false if an operator has removed or changed the row. */
    public static boolean parkFor(
            DescribedConsumer.InboxUse inbox, StoreHandle store, OutboxMessage copy, @Nullable OutboxEvent row) {
        boolean sorted = inbox.rejectsGaps() && hasPredecessor(new EventOrder(copy.headers()));
        return store.parking()
                .get()
                .park(CopyId.of(copy, inbox.idempotent()), copy, sorted, row)
                .isPresent();
    }

    /** Whether a copy is still to be delivered as it was parked. That takes a query, which compares only its id and content. */
    public static boolean isUnchanged(StoreHandle store, UUID id, OutboxMessage copy) {
        return store.parking()
                .get()
                .isUnchanged(
                        new OutboxEvent(id, copy, OptionalLong.empty(), OptionalLong.empty(), Instant.EPOCH, 0, 0));
    }

    /**
     * Derives a copy's id. Under a former name the consumer had no inbox, so a producer's duplicates get different ids
     * there.
     */
    private UUID id(OutboxMessage copy) {
        return CopyId.of(copy, present && consumer.isIdempotent());
    }
}
