package org.eeoutbox.relay.delivery;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.spi.broker.SendAbortedException;

/**
 * Feeds a scheduler from one channel of the relay: a local channel, or the channel of one consumer's parked events. The
 * success of the calls is the ack. Thread-safe.
 */
final class LocalDestination implements Destination {

    private record Sent(Job job, LocalRow row) {}

    private final String channel;
    private final Supplier<Parking> store;
    private final CallScheduler scheduler;
    private final CallScheduler.Source source;
    private final Function<LocalRow, Attempt> delivery;
    private final Function<OutboxEvent, Optional<String>> whyUnknown;
    private final Map<UUID, Sent> sends = new ConcurrentHashMap<>();
    private volatile Consumer<ShardId> wakeRelay = shard -> {};
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    LocalDestination(
            String channel,
            CallScheduler scheduler,
            Supplier<Parking> store,
            Function<LocalRow, Attempt> delivery,
            Function<OutboxEvent, Optional<String>> whyUnknown) {
        this.channel = channel;
        this.scheduler = scheduler;
        this.source = scheduler.newSource();
        this.store = store;
        this.delivery = delivery;
        this.whyUnknown = whyUnknown;
    }

    /** The engine keeps each aggregate's order, so every event has a lane of its own. */
    CompletionStage<Void> send(OutboxEvent event) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        LocalRow row = new LocalRow(event, store);
        Sent sent = new Sent(source.submit(event.id(), new Task(delivery.apply(row), result)), row);
        sends.put(event.id(), sent);
        return result.whenComplete((acked, failure) -> sends.remove(event.id(), sent));
    }

    private final class Task implements Job.Task {
        private final Attempt attempt;
        private final CompletableFuture<Void> result;

        Task(Attempt attempt, CompletableFuture<Void> result) {
            this.attempt = attempt;
            this.result = result;
        }

        @Override
        public Job.Next run(CallObserver watch) {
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
        return source.capacity();
    }

    @Override
    public void onCapacity(Runnable wakeUp) {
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
