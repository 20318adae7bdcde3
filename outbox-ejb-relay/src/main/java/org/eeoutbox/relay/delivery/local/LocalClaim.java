package org.eeoutbox.relay.delivery.local;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.ClaimedQueues;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.call.LocalRow;
import org.eeoutbox.relay.delivery.park.EmptyQueues;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.jspecify.annotations.Nullable;

/**
 * The events of one claim of a local channel or parking channel. The relay sends an event only after its predecessor's
 * ack, so a batch takes the successors from here in advance. Events that a batch has delivered are acked as soon as
 * they are sent.
 */
final class LocalClaim implements Destination.Sends {

    /**
     * A claimed event, linked to the next one of its aggregate. The send and the ack hand it between the relay's worker
     * and the scheduler's threads, so only one thread uses it at a time.
     */
    static final class Link {
        final LocalRow row;
        private final Function<LocalRow, Delivery> deliveries;
        private final @Nullable Link successor;
        private boolean mayBatch;
        private int joinedSuccessors;
        private @Nullable Delivery delivery;

        private Link(
                LocalRow row, Function<LocalRow, Delivery> deliveries, @Nullable Link successor, boolean mayBatch) {
            this.row = row;
            this.deliveries = deliveries;
            this.successor = successor;
            this.mayBatch = mayBatch;
        }

        Delivery delivery() {
            if (delivery == null) {
                delivery = deliveries.apply(row);
            }
            return delivery;
        }

        /**
         * Counts the aggregate's consecutive events, starting with this one and up to {@code most}, that can join a
         * batch.
         */
        int batchable(int most) {
            int count = 0;
            for (Link link = this; count < most && link != null && link.mayBatch; link = link.successor) {
                count++;
            }
            return count;
        }

        /**
         * Hands up to {@code events} events, starting with this one, over to a batch. Stops before an unreadable event.
         * Each event is offered to one batch only.
         */
        List<Delivery> join(int events) {
            List<Delivery> joined = new ArrayList<>();
            for (Link link = this; joined.size() < events && link != null; link = link.successor) {
                link.mayBatch = false;
                if (link.delivery().batchable() == null) {
                    break;
                }
                joined.add(link.delivery());
            }
            joinedSuccessors = joined.size() - 1;
            return joined;
        }

        /**
         * Remembers which consumers have processed the successors that joined this event's batch. Must be called after
         * the batch has ended, and before this event's ack.
         */
        void recordSuccessors(DeliveredAhead ahead) {
            for (Link link = successor; joinedSuccessors > 0 && link != null; link = link.successor) {
                joinedSuccessors--;
                ahead.put(link.row.event().id(), link.delivery());
            }
        }
    }

    private final Map<UUID, Link> links = new HashMap<>();
    private final BiConsumer<Link, Consumer<SendResult>> sender;
    private final DeliveredAhead ahead;

    /**
     * Links the claimed events of each aggregate. Only untried events may join a batch, since a failed event is likely
     * to fail again, and a replayed one to be a duplicate.
     */
    LocalClaim(
            List<List<Claimed>> chains,
            StoreHandle store,
            LocalDestination.Consumers consumers,
            BiConsumer<Link, Consumer<SendResult>> sender,
            DeliveredAhead ahead) {
        this.sender = sender;
        this.ahead = ahead;
        ahead.removeExpired();
        EmptyQueues queues = emptyQueues(chains, store);
        for (List<Claimed> chain : chains) {
            Link link = null;
            for (int i = chain.size() - 1; i >= 0; i--) {
                LocalRow row = new LocalRow(chain.get(i), store, queues);
                link = new Link(row, consumers.delivery(), link, !consumers.ofCopies() && row.isUntried());
                links.put(row.event().id(), link);
            }
        }
    }

    private static EmptyQueues emptyQueues(List<List<Claimed>> chains, StoreHandle store) {
        Map<Aggregate, Claimed> heads = new HashMap<>();
        for (List<Claimed> chain : chains) {
            Claimed head = chain.get(0);
            if (head.event().sequence().isPresent()) {
                OutboxMessage message = head.event().message();
                heads.putIfAbsent(new Aggregate(message.aggregateType(), message.aggregateId()), head);
            }
        }
        return new EmptyQueues(
                heads::keySet,
                (parking, queue) -> queue.store().is(store)
                        && heads.get(queue.aggregate()) instanceof ClaimedQueues read
                        && read.hadEmptyQueue(parking.channel()));
    }

    @Override
    public void send(Claimed event, Consumer<SendResult> result) {
        UUID id = event.event().id();
        Link link = requireNonNull(links.get(id));
        List<String> done = ahead.take(id);
        if (link.row.isUntried()) {
            done.forEach(consumer -> link.delivery().progressOf(consumer).after(CallVerdict.DONE));
        }
        if (link.delivery().isDelivered()) {
            result.accept(SendResult.ACKED);
        } else if (link.delivery().hasRecordedResult()) {
            // A row that waits for a thread gets reserved, and a later claim would take it for one that was tried.
            result.accept(link.delivery().run(CallSupervision.NONE).toResult());
        } else {
            sender.accept(link, result);
        }
    }

    @Override
    public void claimEnds() {
        links.values().forEach(link -> link.row.claimEnds());
    }
}
