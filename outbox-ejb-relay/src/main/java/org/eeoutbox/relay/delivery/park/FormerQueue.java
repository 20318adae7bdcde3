package org.eeoutbox.relay.delivery.park;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.rules.CallVerdict;

/**
 * The copies that a release up to 5 has parked for a consumer, under the name that it had then. Thread-safe.
 *
 * <p>The copies stay on their channel, where that release finds them after a rollback. While a deployment has the former name, it
 * delivers them, and a later event of their aggregate joins them. Afterwards this node delivers them, and a later event waits for
 * them under the present name, where release 6 finds it.
 *
 * <p>Release 6 has ignored these copies, so it may have processed later events. Such a copy is overtaken, and nothing waits for it.
 */
public final class FormerQueue {

    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");
    private static final Duration REFRESH = Duration.ofSeconds(5);
    private static final int MAX_COMPARED = 1_000;

    private final TypedConsumer consumer;
    private final String name;
    private final ConsumerParking consumerParking;
    private final LongSupplier clock;
    private final AtomicLong refreshAt;

    /**
     * Caches, by store name, whether copies exist under the former name. No copies are added unless a deployment still
     * uses that name.
     */
    private final Map<String, Boolean> hasCopies = new ConcurrentHashMap<>();

    private volatile boolean inUse = true;
    private volatile Optional<ConsumerLog> logged = Optional.empty();

    private FormerQueue(TypedConsumer consumer, String name, LongSupplier nanoClock) {
        this.consumer = consumer;
        this.name = name;
        this.clock = nanoClock;
        this.refreshAt = new AtomicLong(nanoClock.getAsLong());
        // There is no relay to wake: this node parks under the former name only while another deployment delivers that
        // channel.
        this.consumerParking = new ConsumerParking(consumer, name, (store, shard) -> {}, nanoClock);
    }

    static List<FormerQueue> of(TypedConsumer consumer, LongSupplier nanoClock) {
        return consumer.formerNames().stream()
                .map(name -> new FormerQueue(consumer, name, nanoClock))
                .toList();
    }

    public String name() {
        return name;
    }

    public ConsumerParking parking() {
        return consumerParking;
    }

    /** Whether some deployment still uses the consumer's former name. True until that has been checked. */
    public boolean isInUse() {
        return inUse;
    }

    /**
     * Checks in the default store, at most every few seconds, whether a deployment still uses the former name. May
     * block.
     */
    public void refresh(StoreHandle store) {
        long now = clock.getAsLong();
        long due = refreshAt.get();
        if (now - due < 0 || !refreshAt.compareAndSet(due, now + REFRESH.toNanos())) {
            return;
        }
        try {
            boolean wasInUse = inUse;
            inUse = consumer.channel().nodes().isOffered(consumerParking.channel());
            hasCopies.values().removeIf(found -> found || inUse || wasInUse);
            ConsumerLog state = inUse ? ConsumerLog.FORMER_NAME_IN_USE : ConsumerLog.TAKES_OVER;
            if (!logged.equals(Optional.of(state)) && hasCopies(store)) {
                logged = Optional.of(state);
                state.log(null, consumer.name(), consumer.channel().name(), name);
            }
        } catch (RuntimeException e) {
            // Debug level is enough, since the relay and the deliveries report an outage.
            LOG.log(System.Logger.Level.DEBUG, "Could not look for the consumer's former name.", e);
        }
    }

    private boolean hasCopies(StoreHandle store) {
        Boolean found = hasCopies.get(store.name());
        if (found == null) {
            found = store.parking().get().hasCopies(consumerParking.channel());
            hasCopies.put(store.name(), found);
        }
        return found;
    }

    private boolean mayHaveCopies(StoreHandle store) {
        return inUse || hasCopies(store);
    }

    /**
     * Looks for copies under the former name that must come before an event.
     *
     * @param present the consumer's parking under its present name
     * @param copy builds the event's copy for a consumer's name and a queue
     */
    Optional<ParkedOrder.Ahead> findAhead(
            Route route, ConsumerParking present, BiFunction<String, Route.Queue, OutboxMessage> copy) {
        for (Route.Queue queue : route.queues()) {
            if (next(route, queue).isEmpty()) {
                continue;
            }
            Optional<CallVerdict> verdict =
                    consumerParking.order().examine(route, queue, () -> copy.apply(name, queue));
            if (verdict.isPresent()) {
                return Optional.of(ahead(verdict.get(), queue, present));
            }
        }
        return Optional.empty();
    }

    private ParkedOrder.Ahead ahead(CallVerdict verdict, Route.Queue queue, ConsumerParking present) {
        if (!inUse) {
            return new ParkedOrder.Ahead(verdict, queue, present, consumer.name(), /* underFormerName= */ true);
        }
        // Another deployment delivers this queue, so the event joins it instead of waiting.
        CallVerdict joins =
                verdict == CallVerdict.NotCalled.QUEUE_DRAINS ? CallVerdict.NotCalled.QUEUE_IS_BLOCKED : verdict;
        return new ParkedOrder.Ahead(joins, queue, consumerParking, name, /* underFormerName= */ true);
    }

    boolean isClear(Route.Queue queue, EmptyQueues queues) {
        return !mayHaveCopies(queue.store()) || queues.contains(consumerParking, queue);
    }

    /**
     * Returns the aggregate's first copy under the former name that has not been overtaken, and that new events must
     * wait for.
     */
    public Optional<EventOrder> next(Route route, Route.Queue queue) {
        if (!mayHaveCopies(queue.store())) {
            return Optional.empty();
        }
        List<EventOrder> copies = copies(queue);
        // The copies may belong to another application's consumer with the same name.
        if (copies.isEmpty() || (inUse && copies.stream().noneMatch(this::isForOwnMethod))) {
            return Optional.empty();
        }
        long reached = reached(route, copies.get(0), copies);
        return copies.stream().filter(copy -> sequence(copy) >= reached).findFirst();
    }

    /**
     * Whether the consumer has received a later event of the copy's aggregate without having processed the copy's
     * event.
     */
    public boolean isOvertaken(Route route, Route.Queue queue, OutboxMessage message) {
        EventOrder copy = new EventOrder(message.headers());
        return message.ordered()
                && sequence(copy) < reached(route, copy, copies(queue))
                && !consumer.hasProcessed(route.event().metadata(), route.scope());
    }

    /**
     * Returns the aggregate's sequence in the inbox, below which copies are overtaken, or {@code Long.MIN_VALUE} if
     * that is unknown. A failed event leaves its predecessor's sequence in the inbox, so the sequence of an unprocessed
     * copy proves nothing.
     */
    private long reached(Route route, EventOrder any, List<EventOrder> copies) {
        OptionalLong last = route.admitted()
                ? consumer.lastSequence(ParkedCopy.metadata(any.headers()), route.scope())
                : OptionalLong.empty();
        if (last.isEmpty()) {
            return Long.MIN_VALUE;
        }
        boolean onlyExpected = copies.stream()
                .anyMatch(copy -> sequence(copy) == last.getAsLong()
                        && !consumer.hasProcessed(ParkedCopy.metadata(copy.headers()), route.scope()));
        return onlyExpected ? Long.MIN_VALUE : last.getAsLong();
    }

    private List<EventOrder> copies(Route.Queue queue) {
        Parking parking = queue.store().parking().get();
        return parking.first(consumerParking.key(queue.aggregate()), MAX_COMPARED);
    }

    private boolean isForOwnMethod(EventOrder copy) {
        return consumer.hasMethod(copy.headers().getOrDefault(ParkedCopy.METHOD, ""));
    }

    /**
     * Returns a copy's sequence. Without one it returns {@code Long.MAX_VALUE}, so that the copy never counts as
     * overtaken.
     */
    private static long sequence(EventOrder copy) {
        return copy.position().map(Position::sequence).orElse(Long.MAX_VALUE);
    }
}
