package org.eeoutbox.relay.delivery.batch;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.LocalRow;
import org.eeoutbox.relay.delivery.call.Outstanding;
import org.eeoutbox.relay.delivery.park.EmptyQueues;
import org.eeoutbox.relay.delivery.park.Hold;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.schedule.Batcher;
import org.eeoutbox.relay.delivery.schedule.Watch;
import org.eeoutbox.relay.engine.FailureText;
import org.eeoutbox.relay.engine.RedactedException;
import org.jspecify.annotations.Nullable;

/**
 * Takes a channel's batches through those of its consumers that can share a transaction, each in a transaction of its own. No
 * failure here counts as an attempt: whatever is left undone is then delivered singly, under the rules. Thread-safe.
 */
public final class BatchDelivery implements Batcher {

    /** A member of the batch's tenant. */
    private record Routed(Member member, Route route) {}

    private final Dispatcher dispatcher;
    private final ChannelDeliveries channel;
    private final ConsumerSettings settings;
    private final BatchSize size;
    private final Set<String> consumers;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    private BatchDelivery(Dispatcher dispatcher, ChannelDeliveries channel) {
        this.dispatcher = dispatcher;
        this.channel = channel;
        this.settings = dispatcher.settings(channel.name());
        this.size = new BatchSize(settings.batchSize(), settings.slowAfter(), System::nanoTime);
        this.consumers = new CopyOnWriteArraySet<>(dispatcher.consumers(channel.name()));
        consumers.forEach(consumer ->
                dispatcher.whyNoBatches(channel.name(), consumer).ifPresent(reason -> exclude(consumer, reason)));
    }

    /** Logs the consumers whose declaration rules batches out. */
    public static Batcher of(Dispatcher dispatcher, ChannelDeliveries channel) {
        return dispatcher.settings(channel.name()).batchSize() > 1 ? new BatchDelivery(dispatcher, channel) : NONE;
    }

    private void exclude(String consumer, String reason) {
        if (consumers.remove(consumer)) {
            ConsumerLog.NO_BATCHES.log(null, consumer, settings.key("batch-size"), reason);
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
        ConsumerLog.BATCH_ABORTED.limited(limiter, "", null, channel.name(), settings.key("batch-size"));
    }

    @Override
    public Batch form(List<List<Part>> lanes) {
        return new JobBatch(this, lanes);
    }

    /**
     * Returns whether every transaction has committed.
     *
     * @param members each aggregate's events, in order
     * @param current is given each transaction when it has begun, and null when it has ended
     */
    boolean deliver(List<List<Member>> members, Watch watch, Consumer<@Nullable SharedTransaction> current) {
        Route tenant = members.stream()
                .flatMap(List::stream)
                .findFirst()
                .flatMap(first -> admit(first.event()))
                .orElse(null);
        if (tenant == null) {
            return true;
        }
        List<List<Routed>> lanes =
                members.stream().map(lane -> ofTenant(lane, tenant)).toList();
        EmptyQueues queues = new EmptyQueues(() -> lanes.stream()
                .flatMap(List::stream)
                .flatMap(each -> each.route().queues().stream())
                .map(Route.Queue::aggregate)
                .collect(Collectors.toSet()));
        boolean complete = true;
        for (String consumer : consumers) {
            ConsumerBatch batch = new ConsumerBatch(dispatcher, channel, consumer, tenant.scope(), watch);
            lanes.forEach(lane -> add(lane, consumer, batch, queues));
            if (batch.size() > 0 && !batch.run(current)) {
                report(consumer, batch);
                if (batch.isWithdrawn()) {
                    return false;
                }
                complete = false;
            }
        }
        return complete;
    }

    /** Empty also for a tenant whose store has only now become known, since the scheduler may be holding that store back. */
    private Optional<Route> admit(Outstanding first) {
        Routes routes = channel.routes();
        String tenant = first.owned().tenant();
        boolean storeWasUnknown = routes.lastStoreOf(tenant) == null;
        return Optional.of(routes.admit(first.owned(), first.store()))
                .filter(route -> route.admitted() && !(storeWasUnknown && routes.lastStoreOf(tenant) != null));
    }

    /** The events of one local aggregate may have derived different tenants. */
    private static List<Routed> ofTenant(List<Member> lane, Route tenant) {
        return lane.stream()
                .takeWhile(member -> Objects.equals(
                        member.event().owned().tenant(), tenant.owned().tenant()))
                .map(member -> new Routed(
                        member,
                        tenant.with(member.event().owned(), member.event().store())))
                .toList();
    }

    private void add(List<Routed> lane, String consumer, ConsumerBatch batch, EmptyQueues queues) {
        for (Routed each : lane) {
            if (!mayJoin(each, consumer, queues)
                    || !batch.add(each.member(), each.route().event())) {
                break; // Its successors must not pass it.
            }
        }
    }

    private boolean mayJoin(Routed event, String consumer, EmptyQueues ofBatch) {
        LocalRow row = event.member().event().row();
        if (row != null && !row.isClaimed()) {
            return false;
        }
        Hold hold = channel.holds().get(consumer);
        try {
            return hold == null || hold.isClear(event.route(), row == null ? ofBatch : row.queues());
        } catch (RuntimeException e) {
            return false; // Its single delivery asks again.
        }
    }

    /** Names only the classes of a failure. An event that is at fault fails again alone, and is then logged in full. */
    private void report(String consumer, ConsumerBatch batch) {
        Throwable cause = batch.failure().orElse(null);
        if (batch.difference().isPresent()) {
            exclude(consumer, batch.difference().get());
        } else if (cause != null && channel.caller().isConflict(cause)) {
            size.pause();
            ConsumerLog.BATCH_DEADLOCK.limited(
                    limiter, "", null, consumer, channel.name(), settings.key("concurrency"));
        } else if (cause != null) {
            ConsumerLog.BATCH_FAILED.limited(
                    limiter,
                    consumer,
                    () -> List.of(
                            batch.size(),
                            channel.name(),
                            consumer,
                            batch.isWithdrawn()
                                    ? "it was too slow, or one of its events was withdrawn"
                                    : FailureText.classes(RedactedException.original(cause))));
        }
    }
}
