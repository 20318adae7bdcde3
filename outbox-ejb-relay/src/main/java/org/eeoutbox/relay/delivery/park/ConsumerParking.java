package org.eeoutbox.relay.delivery.park;

import static java.util.stream.Collectors.toSet;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/** Parks the events of one consumer. {@link ParkedOrder} decides which wait. Thread-safe. */
public final class ConsumerParking {

    final TypedConsumer consumer;
    private final String channel;
    private final BiConsumer<String, ShardId> wakeRelay;

    /** {@code wakeRelay} gets the store's name and the shard of each new copy. */
    public ConsumerParking(TypedConsumer consumer, BiConsumer<String, ShardId> wakeRelay) {
        this.consumer = consumer;
        this.channel = Parking.channel(consumer.channel().name(), consumer.name());
        this.wakeRelay = wakeRelay;
    }

    public ParkedOrder order() {
        return new ParkedOrder(this);
    }

    /** Returns the name of the consumer's parking channel, such as {@code orders@billing}. */
    public String channel() {
        return channel;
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

    /** Reads an aggregate's first parked copy, if it has one. */
    public Optional<EventOrder> first(Route.Queue queue) {
        return queue.store().parking().get().first(key(queue.aggregate()), 1).stream()
                .findFirst();
    }

    AggregateKey key(Aggregate aggregate) {
        return new AggregateKey(channel, aggregate.type(), aggregate.id());
    }

    /**
     * Makes the inbox wait for an event before its successors. Does nothing unless the tenant is active, since its
     * inbox cannot be reached otherwise.
     */
    void expect(Route route, EventOrder event) {
        if (route.admitted()) {
            consumer.expect(ParkedCopy.metadata(event.headers()), route.scope());
        }
    }

    boolean isOrderedByInbox(EventOrder event) {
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

    UUID id(OutboxMessage copy) {
        return CopyId.of(copy, consumer.isIdempotent());
    }
}
