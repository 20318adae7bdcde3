package org.eeoutbox.relay.delivery;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;
import org.eeoutbox.relay.engine.AttributedFailure;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.spi.broker.SendAbortedException;

/**
 * Feeds a scheduler from one channel of the relay: a local channel, or the channel of one consumer's parked events. The
 * success of the calls is the ack. Thread-safe.
 */
final class LocalDestination implements Destination {

    private final String channel;
    private final CallScheduler scheduler;
    private final CallScheduler.Source source;
    private final Function<OutboxEvent, Attempt> delivery;
    private final Function<OutboxEvent, Optional<String>> whyUnknown;
    private final Map<UUID, Job> jobs = new ConcurrentHashMap<>();
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    LocalDestination(
            String channel,
            CallScheduler scheduler,
            Function<OutboxEvent, Attempt> delivery,
            Function<OutboxEvent, Optional<String>> whyUnknown) {
        this.channel = channel;
        this.scheduler = scheduler;
        this.source = scheduler.newSource();
        this.delivery = delivery;
        this.whyUnknown = whyUnknown;
    }

    /** The engine keeps each aggregate's order, so every event has a lane of its own. */
    CompletionStage<Void> send(OutboxEvent event) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        Attempt attempt = delivery.apply(event);
        Job job = source.submit(event.id(), watch -> {
            Optional<Failure> failure = deliver(attempt, watch);
            return Job.Next.finish(() -> failure.ifPresentOrElse(
                    each -> result.completeExceptionally(nack(each)), () -> result.complete(null)));
        });
        jobs.put(event.id(), job);
        return result.whenComplete((acked, failure) -> jobs.remove(event.id(), job));
    }

    private Optional<Failure> deliver(Attempt attempt, CallObserver watch) {
        try {
            return attempt.run(watch) instanceof Attempt.Failed failed
                    ? Optional.of(failed.failure())
                    : Optional.empty();
        } catch (RuntimeException e) {
            // Such as a parked event whose headers were repaired wrongly.
            return Optional.of(new Failure(channel, e));
        }
    }

    /** The engine would take a bare {@link TimeoutException} for its own send timeout. */
    private static AttributedFailure nack(Failure failure) {
        Throwable cause = failure.cause();
        return new AttributedFailure(
                failure.where(),
                cause instanceof TimeoutException || cause instanceof SendAbortedException
                        ? new ExecutionException(cause)
                        : cause);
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
        return Optional.ofNullable(jobs.get(event.id()))
                .flatMap(scheduler::progress)
                .map(call -> call.method() + " has been running for "
                        + call.elapsed().toSeconds() + " s.")
                .orElse("Its consumers are being called.");
    }

    @Override
    public void cancel(OutboxEvent event) {
        Optional.ofNullable(jobs.remove(event.id())).ifPresent(scheduler::cancel);
    }

    @Override
    public void poolExhausted() {
        ConsumerLog.POOL_EXHAUSTED.limited(limiter, channel, null, channel);
    }
}
