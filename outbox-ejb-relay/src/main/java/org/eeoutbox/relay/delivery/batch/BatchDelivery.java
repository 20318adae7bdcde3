package org.eeoutbox.relay.delivery.batch;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.delivery.call.CallFailureClassifier;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.call.LocalRow;
import org.eeoutbox.relay.delivery.call.Recipient;
import org.eeoutbox.relay.delivery.park.ConsumerParking;
import org.eeoutbox.relay.delivery.park.EmptyQueues;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.schedule.Batcher;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.engine.FailureText;
import org.eeoutbox.relay.engine.RedactedException;
import org.jspecify.annotations.Nullable;

/**
 * Delivers a channel's events in batches, with one transaction for each consumer that supports batches. A failure in a
 * batch uses no attempt: the unfinished events are then delivered singly, under the usual retry rules. Thread-safe.
 */
public final class BatchDelivery implements Batcher {

    private final ConsumerSupport support;
    private final ChannelDeliveries channel;
    private final ConsumerSettings settings;
    private final BatchSize size;
    private final Set<Recipient> consumers;
    private final LogLimiter limiter;

    private BatchDelivery(ChannelDeliveries channel, ConsumerSupport support) {
        this.support = support;
        this.channel = channel;
        this.settings = channel.channel().settings();
        this.size = new BatchSize(settings.batchSize(), settings.slowAfter(), channel.clock());
        this.limiter = new LogLimiter(channel.clock());
        this.consumers = new CopyOnWriteArraySet<>(channel.recipients());
        consumers.forEach(each -> each.consumer().whyNoBatches().ifPresent(reason -> exclude(each, reason)));
    }

    /**
     * Creates a channel's batcher, which forms no batches if {@code batch-size} is 1. Logs the consumers whose
     * annotations rule batches out.
     */
    public static Batcher of(ChannelDeliveries channel, ConsumerSupport support) {
        return channel.channel().settings().batchSize() > 1 ? new BatchDelivery(channel, support) : NONE;
    }

    private void exclude(Recipient consumer, String reason) {
        if (consumers.remove(consumer)) {
            ConsumerLog.NO_BATCHES.log(null, consumer.name(), settings.key("batch-size"), reason);
        }
    }

    @Override
    public int size() {
        return consumers.isEmpty() ? 1 : size.get();
    }

    @Override
    public void observe(int events, long nanos) {
        size.observe(events, nanos);
    }

    @Override
    public void pause() {
        size.pause();
        ConsumerLog.BATCH_ABORTED.limited(limiter, "", null, settings.channel(), settings.key("batch-size"));
    }

    @Override
    public Batch form(List<List<Part>> lanes) {
        return new JobBatch(this, lanes);
    }

    /**
     * Delivers a batch to each consumer in turn, and returns whether every transaction has committed.
     *
     * @param shares each aggregate's jobs, in order
     * @param current is given each transaction when it has begun, and null when it has ended
     */
    boolean deliver(
            List<List<BatchableTask.Share>> shares,
            CallSupervision supervision,
            Consumer<@Nullable SharedTransaction> current) {
        Route tenant = shares.stream()
                .flatMap(List::stream)
                .findFirst()
                .map(first -> first.events().get(0))
                .filter(first -> !channel.pauseCheck().isDue(first))
                .flatMap(this::admit)
                .orElse(null);
        if (tenant == null) {
            return true;
        }
        List<List<BatchMember>> lanes =
                shares.stream().map(lane -> ofTenant(lane, tenant)).toList();
        EmptyQueues queues = new EmptyQueues(() -> lanes.stream()
                .flatMap(List::stream)
                .flatMap(each -> each.route().queues().stream())
                .map(Route.Queue::aggregate)
                .collect(Collectors.toSet()));
        boolean complete = true;
        for (Recipient consumer : consumers) {
            if (channel.classifier().crashes().isSuspectRunning()) {
                continue; // The events wait singly, which needs no thread.
            }
            if (consumer.isPausedOrDiverted(tenant) || channel.isPaused()) {
                continue;
            }
            ConsumerBatch batch = new ConsumerBatch(consumer, support, tenant.scope(), supervision);
            lanes.forEach(lane -> add(lane, consumer, batch, queues));
            if (batch.size() > 0 && !run(batch, current)) {
                report(consumer, batch);
                if (batch.isWithdrawn()) {
                    return false;
                }
                complete = false;
            }
        }
        return complete;
    }

    /**
     * Checks the tenant of a batch's first event, and returns its route. Empty if the tenant is not active, or if its
     * store has only now become known, since the scheduler may be holding that store's events back.
     */
    private Optional<Route> admit(Delivery first) {
        Routes routes = channel.routes();
        boolean storeWasUnknown = first.store() == null;
        Route route = routes.admit(requireNonNull(first.batchable()), storeOfRow(first));
        return route.admitted() && !(storeWasUnknown && first.store() != null) ? Optional.of(route) : Optional.empty();
    }

    private static @Nullable StoreHandle storeOfRow(Delivery event) {
        LocalRow row = event.row();
        return row == null ? null : row.store();
    }

    /**
     * Returns an aggregate's leading events that belong to the batch's tenant. {@code Tenants.derive} may give the
     * events of one local aggregate different tenants.
     */
    private static List<BatchMember> ofTenant(List<BatchableTask.Share> lane, Route tenant) {
        List<BatchMember> members = new ArrayList<>();
        for (BatchableTask.Share share : lane) {
            for (Delivery event : share.events()) {
                if (!Objects.equals(event.tenant(), tenant.owned().tenant())) {
                    return members;
                }
                Route route = tenant.with(requireNonNull(event.batchable()), storeOfRow(event));
                members.add(new BatchMember(event, route, share.revoked()));
            }
        }
        return members;
    }

    private boolean run(ConsumerBatch batch, Consumer<@Nullable SharedTransaction> current) {
        CallFailureClassifier classifier = channel.classifier();
        return classifier
                .crashes()
                .unrecorded(classifier::isStopping, () -> batch.run(current))
                .orElse(false);
    }

    private void add(List<BatchMember> lane, Recipient consumer, ConsumerBatch batch, EmptyQueues queues) {
        for (BatchMember each : lane) {
            boolean recorded = channel.classifier()
                    .crashes()
                    .records(settings.channel(), consumer.name(), each.route().event());
            // Only a single delivery parks copies for other nodes.
            boolean owed = channel.copiesForOthers().mayOwe(each.route());
            if (recorded || owed || !mayJoin(each, consumer.parking(), queues) || !batch.add(each)) {
                break; // Later events must not overtake this one.
            }
        }
    }

    private static boolean mayJoin(BatchMember event, @Nullable ConsumerParking parking, EmptyQueues ofBatch) {
        LocalRow row = event.delivery().row();
        if (row != null && !row.isClaimed()) {
            return false;
        }
        try {
            return parking == null
                    || (parking.order().isClear(event.route(), row == null ? ofBatch : row.queues())
                            && !parking.order().followsScheduled(event.route()));
        } catch (RuntimeException e) {
            return false; // Single delivery repeats the check.
        }
    }

    /**
     * Logs why a batch did not commit, and disables batches for a while or for the consumer where needed. Only
     * exception classes are logged, since a faulty event fails again singly and is then logged in full.
     */
    private void report(Recipient recipient, ConsumerBatch batch) {
        String consumer = recipient.name();
        Throwable cause = batch.failure().orElse(null);
        if (batch.difference().isPresent()) {
            exclude(recipient, batch.difference().get());
        } else if (cause != null && channel.classifier().isConflict(cause)) {
            size.pause();
            ConsumerLog.BATCH_DEADLOCK.limited(
                    limiter, "", null, consumer, settings.channel(), settings.key("concurrency"));
        } else if (cause != null) {
            ConsumerLog.BATCH_FAILED.limited(
                    limiter,
                    consumer,
                    () -> List.of(
                            batch.size(),
                            settings.channel(),
                            consumer,
                            batch.isWithdrawn()
                                    ? "it was too slow, or one of its events was withdrawn"
                                    : FailureText.classes(RedactedException.original(cause))));
        }
    }
}
