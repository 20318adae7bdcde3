package org.eeoutbox.relay.delivery.local;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.relay.CallReport;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.EventNames;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.call.LocalRow;
import org.eeoutbox.relay.delivery.route.StoreGate;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.schedule.DeliveryJob;
import org.eeoutbox.relay.delivery.schedule.JobSource;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.ShardId;

/**
 * Submits the relay's events of one local channel or parking channel to the consumers' scheduler. An event is acked
 * when its calls have succeeded. Thread-safe.
 */
public final class LocalDestination implements Destination {

    /**
     * The callbacks through which a destination reaches its channel's consumers.
     *
     * @param whyUnknown tells why a row has to stay for another deployment
     * @param paused whether an operator has paused the consumers
     * @param ofCopies whether this is a parking channel, whose rows are one consumer's copies and form no batches
     * @param whyStopped the cause and the remedy, if the rows wait for calls that do not return
     */
    public record Consumers(
            Function<LocalRow, Delivery> delivery,
            Function<Claimed, Optional<String>> whyUnknown,
            BooleanSupplier paused,
            boolean ofCopies,
            BiPredicate<Claimed, StoreHandle> holdsBack,
            Supplier<Optional<String>> whyStopped) {}

    /** What the destinations of one channel in all stores have in common. */
    private record Shared(String channel, Scheduler scheduler, JobSource source, StoreGate gate, Consumers consumers) {}

    private final Shared shared;
    private final StoreHandle store;
    private final Map<UUID, DeliveryJob> sends = new ConcurrentHashMap<>();
    private final DeliveredAhead ahead;
    private final List<Runnable> capacityListeners = new CopyOnWriteArrayList<>();
    private volatile Consumer<ShardId> wakeRelay = shard -> {};
    private final PoolShortage shortage;
    private final LogLimiter limiter;

    /**
     * Creates a channel's destination for one store.
     *
     * @param gate the store gate that the scheduler uses
     */
    public LocalDestination(
            String channel, Scheduler scheduler, StoreGate gate, Consumers consumers, StoreHandle store) {
        this(
                new Shared(
                        channel,
                        scheduler,
                        consumers.ofCopies() ? scheduler.newSource() : scheduler.newBatchSource(),
                        gate,
                        consumers),
                store);
    }

    private LocalDestination(Shared shared, StoreHandle store) {
        this.shared = shared;
        this.store = store;
        LongSupplier clock = shared.scheduler().clock();
        this.ahead = new DeliveredAhead(clock);
        this.shortage = new PoolShortage(clock);
        this.limiter = new LogLimiter(clock);
    }

    /**
     * Returns this channel's destination for another store. The two share their capacity, so an idle store uses none of
     * it.
     */
    public LocalDestination in(StoreHandle other) {
        return new LocalDestination(shared, other);
    }

    /** Cancels this destination's jobs and removes its listeners, after its store's relay has stopped. */
    public void close() {
        capacityListeners.forEach(shared.source()::remove);
        sends.values().forEach(shared.scheduler()::cancel);
        wakeRelay = shard -> {};
    }

    @Override
    public Sends open(Supplier<List<List<Claimed>>> chains) {
        return new LocalClaim(chains.get(), store, shared.consumers(), this::submit, ahead);
    }

    /**
     * Submits an event to the scheduler. Each event gets a lane of its own, since the relay already keeps each
     * aggregate's order.
     */
    private void submit(LocalClaim.Link link, Consumer<SendResult> result) {
        CompletableFuture<SendResult> ended = new CompletableFuture<>();
        UUID id = link.row.event().id();
        DeliveryJob job = shared.source()
                .submit(id, new RowTask(link, ahead, ended::complete), () -> ended.complete(SendResult.ABORTED));
        sends.put(id, job);
        var _ = ended.thenAccept(outcome -> {
            sends.remove(id, job);
            result.accept(outcome);
        });
    }

    @Override
    public boolean isPaused() {
        return shared.consumers().paused().getAsBoolean();
    }

    @Override
    public int capacity() {
        JobSource source = shared.source();
        return shared.gate().holdsJobsOf(store.name()) ? 0 : source.capacity() + source.extraCapacity();
    }

    @Override
    public boolean wantsRetry() {
        return shared.source().wantsRetry();
    }

    @Override
    public void onCapacity(Runnable wakeUp) {
        capacityListeners.add(wakeUp);
        shared.source().onCapacity(wakeUp);
    }

    /** Why this deployment must leave an event to another one, if it must. */
    public Optional<Destinations.Kept> whyKept(Claimed row) {
        return shared.consumers()
                .whyUnknown()
                .apply(row)
                .map(reason ->
                        new Destinations.Kept(Failed.UNKNOWN_TYPE, reason, () -> logUnclaimed(row.event(), reason)));
    }

    private void logUnclaimed(OutboxEvent event, String reason) {
        String channel = shared.channel();
        String name = shared.scheduler().settings().names().of(event);
        String remedy = "Deploy its consumer, or finish the release that has it. Otherwise see 'outboxctl status'.";
        ConsumerLog.UNCLAIMED.limited(limiter, "", null, name, EventNames.channel(channel), reason, remedy);
    }

    @Override
    public boolean tracksSends() {
        return true;
    }

    @Override
    public boolean isBackedUp() {
        return shared.source().hasDeferredJobs() || (shared.consumers().ofCopies() && callsOnDedicatedThreads() > 0);
    }

    @Override
    public boolean holdsBack(Claimed event) {
        return shared.consumers().holdsBack().test(event, store);
    }

    @Override
    public int callsOnDedicatedThreads() {
        return shared.scheduler().callsOnDedicatedThreads();
    }

    @Override
    public String progress(OutboxEvent event) {
        return shared.consumers().whyStopped().get().orElseGet(() -> progressOfCall(event));
    }

    private String progressOfCall(OutboxEvent event) {
        Scheduler scheduler = shared.scheduler();
        Duration slowAfter = scheduler.settings().slowAfter();
        DeliveryJob job = sends.get(event.id());
        SlowCall own = job == null ? null : scheduler.progress(job).orElse(null);
        StringJoiner report = new StringJoiner(" ");
        if (own != null) {
            report.add(CallReport.ofCall(own, slowAfter));
        } else if (job != null && scheduler.isDeferred(job)) {
            report.add("It is next, and waits because other calls are slow or failing.");
        } else {
            report.add("Its consumers are being called.");
        }
        if (shared.consumers().ofCopies()) {
            longestCallOfOwnConsumer()
                    .filter(call -> own == null || !call.eventId().equals(own.eventId()))
                    .ifPresent(
                            call -> report.add("The consumer's longest call: " + CallReport.ofCall(call, slowAfter)));
        } else {
            scheduler.busiestConsumer().map(CallReport::ofBusiest).ifPresent(report::add);
        }
        return report.toString();
    }

    /**
     * Returns the longest slow call of this parking channel's consumer. A call that began before its event was parked
     * has no reserved row to show it, so the parked events that wait for it report it.
     */
    private Optional<SlowCall> longestCallOfOwnConsumer() {
        return shared.scheduler().slowCalls().stream()
                .filter(call -> Parking.channel(call.channel(), call.consumer()).equals(shared.channel()))
                .max(Comparator.comparing(SlowCall::elapsed));
    }

    @Override
    public void onStored(Consumer<ShardId> wake) {
        wakeRelay = wake;
    }

    /** Wakes the relay, because an event has been parked in a shard of this channel. */
    public void stored(ShardId shard) {
        wakeRelay.accept(shard);
    }

    @Override
    public void cancel(OutboxEvent event) {
        Optional.ofNullable(sends.remove(event.id())).ifPresent(shared.scheduler()::cancel);
    }

    @Override
    public void poolExhausted() {
        if (shortage.recurs()) {
            ConsumerLog.POOL_EXHAUSTED.limited(limiter, "", null, EventNames.channel(shared.channel()));
        }
    }
}
