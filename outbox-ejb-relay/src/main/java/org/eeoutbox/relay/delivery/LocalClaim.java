package org.eeoutbox.relay.delivery;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.delivery.Aggregates.Aggregate;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.jspecify.annotations.Nullable;

/**
 * The events of one claim of a local channel. The relay sends an event only after its predecessor's ack, so a batch looks ahead
 * to the successors, and those that it has delivered are acked as soon as they are sent.
 */
final class LocalClaim implements Destination.Sends {

    /** One event. It passes between the worker and the scheduler's threads with the send and the ack, and is never shared. */
    static final class Link {
        final LocalRow row;
        private final Function<LocalRow, Attempt> delivery;
        private final @Nullable Link successor;
        private boolean mayBatch;
        private int joinedSuccessors;
        private @Nullable Attempt attempt;

        /** An event that is delivered singly. */
        Link(LocalRow row, Function<LocalRow, Attempt> delivery) {
            this(row, delivery, null, false);
        }

        private Link(LocalRow row, Function<LocalRow, Attempt> delivery, @Nullable Link successor, boolean mayBatch) {
            this.row = row;
            this.delivery = delivery;
            this.successor = successor;
            this.mayBatch = mayBatch;
        }

        Attempt attempt() {
            if (attempt == null) {
                attempt = delivery.apply(row);
            }
            return attempt;
        }

        /** How many events, from this one on, can join a batch. */
        int batchable(int most) {
            int count = 0;
            for (Link link = this; count < most && link != null && link.mayBatch; link = link.successor) {
                count++;
            }
            return count;
        }

        /** Each event is offered to one batch only. */
        List<Outstanding> join(int events) {
            List<Outstanding> joined = new ArrayList<>();
            for (Link link = this; joined.size() < events && link != null; link = link.successor) {
                link.mayBatch = false;
                joined.add(link.attempt().outstanding().orElseThrow());
            }
            joinedSuccessors = joined.size() - 1;
            return joined;
        }

        /** Call it after this event's batch has ended, and before its ack. */
        void recordSuccessors(DeliveredAhead ahead) {
            for (Link link = successor; joinedSuccessors > 0 && link != null; link = link.successor) {
                joinedSuccessors--;
                ahead.put(
                        link.row.event().id(),
                        link.attempt().outstanding().orElseThrow().consumers());
            }
        }

        private void retainConsumers(Set<String> remaining) {
            attempt().outstanding().ifPresent(event -> event.consumers().retainAll(remaining));
        }

        private boolean isDone() {
            return attempt != null
                    && attempt.outstanding().filter(Outstanding::isDone).isPresent();
        }
    }

    private final Map<UUID, Link> links = new HashMap<>();
    private final Function<Link, CompletionStage<Void>> sender;
    private final DeliveredAhead ahead;

    /** An event that has failed before is likely to fail again, and a replayed one to be a duplicate. Neither joins a batch. */
    LocalClaim(
            List<List<Claimed>> chains,
            Supplier<Parking> store,
            Function<LocalRow, Attempt> delivery,
            Function<Link, CompletionStage<Void>> sender,
            DeliveredAhead ahead) {
        this.sender = sender;
        this.ahead = ahead;
        ahead.removeExpired();
        EmptyQueues queues = new EmptyQueues(() -> aggregates(chains));
        for (List<Claimed> chain : chains) {
            Link link = null;
            for (int i = chain.size() - 1; i >= 0; i--) {
                Claimed claimed = chain.get(i);
                boolean untried = !claimed.isRetry() && !claimed.isReplay();
                LocalRow row = new LocalRow(claimed.event(), store, queues, untried);
                link = new Link(row, delivery, link, untried);
                links.put(claimed.event().id(), link);
            }
        }
    }

    private static Set<Aggregate> aggregates(List<List<Claimed>> chains) {
        return chains.stream()
                .map(chain -> chain.get(0).event())
                .filter(event -> event.sequence().isPresent())
                .map(event -> new Aggregate(
                        event.message().aggregateType(), event.message().aggregateId()))
                .collect(Collectors.toSet());
    }

    @Override
    public CompletionStage<Void> send(OutboxEvent event) {
        Link link = requireNonNull(links.get(event.id()));
        ahead.take(event.id()).filter(remaining -> link.row.isUntried()).ifPresent(link::retainConsumers);
        return link.isDone() ? CompletableFuture.completedStage(null) : sender.apply(link);
    }

    @Override
    public void claimEnds() {
        links.values().forEach(link -> link.row.claimEnds());
    }
}
