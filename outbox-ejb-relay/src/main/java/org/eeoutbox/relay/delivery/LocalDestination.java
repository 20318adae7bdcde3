package org.eeoutbox.relay.delivery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.spi.Tenants;
import org.eeoutbox.spi.broker.SendAbortedException;

/**
 * Feeds a scheduler from one channel of the relay: a local channel, or the channel of one consumer's parked events. The
 * success of the calls is the ack. Thread-safe.
 */
final class LocalDestination implements Destination {

    private record Sent(Job job, LocalRow row) {}

    private final String channel;
    private final String storeName;
    private final Supplier<Parking> store;
    private final CallScheduler scheduler;
    private final CallScheduler.Source source;
    private final Function<LocalRow, Attempt> delivery;
    private final Function<OutboxEvent, Optional<String>> whyUnknown;
    private final boolean byClaim;
    private final Map<UUID, Sent> sends = new ConcurrentHashMap<>();
    private final DeliveredAhead ahead = new DeliveredAhead();
    private final List<Runnable> capacityListeners = new CopyOnWriteArrayList<>();
    private volatile Consumer<ShardId> wakeRelay = shard -> {};
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    /** Delivers each event on its own. */
    LocalDestination(
            String channel,
            CallScheduler scheduler,
            Supplier<Parking> store,
            Function<LocalRow, Attempt> delivery,
            Function<OutboxEvent, Optional<String>> whyUnknown) {
        this(channel, scheduler, store, delivery, whyUnknown, false);
    }

    /** By claim, events can form batches, and share the question whether their aggregates have parked ones. */
    LocalDestination(
            String channel,
            CallScheduler scheduler,
            Supplier<Parking> store,
            Function<LocalRow, Attempt> delivery,
            Function<OutboxEvent, Optional<String>> whyUnknown,
            boolean byClaim) {
        this.channel = channel;
        this.scheduler = scheduler;
        this.source = byClaim ? scheduler.newBatchSource() : scheduler.newSource();
        this.storeName = Tenants.DEFAULT_STORE;
        this.store = store;
        this.delivery = delivery;
        this.whyUnknown = whyUnknown;
        this.byClaim = byClaim;
    }

    private LocalDestination(LocalDestination sibling, Tables store, Function<LocalRow, Attempt> delivery) {
        this.channel = sibling.channel;
        this.scheduler = sibling.scheduler;
        this.source = sibling.source;
        this.storeName = store.name();
        this.store = store.parking();
        this.delivery = delivery;
        this.whyUnknown = sibling.whyUnknown;
        this.byClaim = sibling.byClaim;
    }

    /** The same channel in another store. The two share their capacity, so a store that sends nothing costs nothing. */
    LocalDestination in(Tables other, Function<LocalRow, Attempt> delivery) {
        return new LocalDestination(this, other, delivery);
    }

    /** Its relay has stopped. */
    void close() {
        capacityListeners.forEach(source::remove);
        sends.values().forEach(sent -> scheduler.cancel(sent.job()));
        wakeRelay = shard -> {};
    }

    @Override
    public Optional<Sends> open(Supplier<List<List<Claimed>>> chains) {
        // Only the claim can tell whether a parked copy is untried: a reservation may move its row before the delivery.
        boolean parked = ParkingChannel.parse(channel).isPresent();
        return byClaim || parked
                ? Optional.of(new LocalClaim(chains.get(), store, delivery, this::submit, ahead))
                : Optional.empty();
    }

    CompletionStage<Void> send(OutboxEvent event) {
        return submit(new LocalClaim.Link(new LocalRow(event, store), delivery));
    }

    /** The engine keeps each aggregate's order, so every event has a lane of its own. */
    private CompletionStage<Void> submit(LocalClaim.Link link) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        UUID id = link.row.event().id();
        Sent sent = new Sent(source.submit(id, new Task(link, result)), link.row);
        sends.put(id, sent);
        return result.whenComplete((acked, failure) -> sends.remove(id, sent));
    }

    private final class Task implements Job.Task {
        private final LocalClaim.Link link;
        private final Attempt attempt;
        private final CompletableFuture<Void> result;

        Task(LocalClaim.Link link, CompletableFuture<Void> result) {
            this.link = link;
            this.attempt = link.attempt();
            this.result = result;
        }

        @Override
        public Affinity affinity() {
            return attempt.affinity();
        }

        @Override
        public int batchable(int most) {
            return byClaim ? link.batchable(most) : 0;
        }

        @Override
        public Optional<Job.Share> join(int events) {
            return Optional.of(new Job.Share(link.join(events), () -> false, () -> {}));
        }

        @Override
        public Job.Next run(CallObserver watch) {
            link.recordSuccessors(ahead);
            Attempt.Result outcome;
            try {
                outcome = attempt.run(watch);
            } catch (Run.Abandoned e) {
                // Neither an ack nor a nack: if the row is still there, it is claimed again.
                return fail(new SendAbortedException());
            } catch (RuntimeException e) {
                // Such as a parked event whose headers were repaired wrongly.
                return fail(LocalNacks.of(new Attempt.Failed(new Failure(channel, e))));
            }
            if (outcome instanceof Attempt.Waiting waiting) {
                return Job.Next.retryAfter(waiting.nanos());
            }
            return outcome instanceof Attempt.Failed failed
                    ? fail(LocalNacks.of(failed))
                    : Job.Next.finish(() -> result.complete(null));
        }

        private Job.Next fail(Exception cause) {
            return Job.Next.finish(() -> result.completeExceptionally(cause));
        }

        @Override
        public void timedOut(String consumer, Failure failure) {
            attempt.timedOut(consumer, failure);
        }
    }

    @Override
    public int capacity() {
        return scheduler.holdsJobsOf(storeName) ? 0 : source.capacity();
    }

    @Override
    public void onCapacity(Runnable wakeUp) {
        capacityListeners.add(wakeUp);
        source.onCapacity(wakeUp);
    }

    @Override
    public Optional<String> whyUnknown(OutboxEvent event) {
        return whyUnknown.apply(event);
    }

    @Override
    public void unclaimed(OutboxEvent event, String reason) {
        ConsumerLog.UNCLAIMED.limited(limiter, channel, null, event.id(), channel, reason);
    }

    @Override
    public boolean tracksSends() {
        return true;
    }

    @Override
    public String progress(OutboxEvent event) {
        return Optional.ofNullable(sends.get(event.id()))
                .map(Sent::job)
                .flatMap(scheduler::progress)
                .map(call -> call.method() + " has been running for "
                        + call.elapsed().toSeconds() + " s.")
                .orElse("Its consumers are being called.");
    }

    @Override
    public void claimEnds(OutboxEvent event) {
        Optional.ofNullable(sends.get(event.id())).map(Sent::row).ifPresent(LocalRow::claimEnds);
    }

    @Override
    public void onStored(Consumer<ShardId> wake) {
        wakeRelay = wake;
    }

    /** An event has been parked on this channel. */
    void stored(ShardId shard) {
        wakeRelay.accept(shard);
    }

    @Override
    public void cancel(OutboxEvent event) {
        Optional.ofNullable(sends.remove(event.id())).map(Sent::job).ifPresent(scheduler::cancel);
    }

    @Override
    public void poolExhausted() {
        ConsumerLog.POOL_EXHAUSTED.limited(limiter, channel, null, channel);
    }
}
