package org.eeoutbox.relay.delivery;

import static java.util.Objects.requireNonNull;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.FailurePolicy;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Takes a connector's messages one at a time, and retries a failed one in place. That keeps the order, and the connector
 * sees no nack, which by default would stop SmallRye's Kafka channel.
 */
final class ChannelSubscriber implements Subscriber<Message<?>> {

    /** The consumers of the channel; each function takes a message. */
    record Consumers(Handler<Object> handler, Function<Object, String> eventId, Runnable reportFailure) {}

    private final String channel;
    private final FailurePolicy policy;
    private final ConsumerThreads thread;
    private final Consumers consumers;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private volatile @Nullable Subscription subscription;

    ChannelSubscriber(String channel, FailurePolicy policy, ConsumerThreads thread, Consumers consumers) {
        this.channel = channel;
        this.policy = policy;
        this.thread = thread;
        this.consumers = consumers;
    }

    /** Subscribes once the thread has started. The connector ends the subscription itself, after its last commit. */
    void subscribeTo(StreamHolder holder) {
        org.reactivestreams.Publisher<Message<Object>> stream = holder.stream();
        execute(() -> stream.subscribe(this));
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        this.subscription = subscription;
        subscription.request(1);
    }

    @Override
    public void onNext(Message<?> message) {
        execute(() -> deliver(message, 0, 0));
    }

    /** {@code attempts} counts only the failures that were the event's fault. */
    private void deliver(Message<?> message, int failures, int attempts) {
        Optional<Throwable> failure = consumers.handler().attempt(message);
        if (failure.isEmpty()) {
            finish(message::ack);
        } else if (!thread.isStopped()) {
            failed(message, failure.get(), failures + 1, Outages.caused(failure.get()) ? attempts : attempts + 1);
        }
    }

    private void failed(Message<?> message, Throwable cause, int failures, int attempts) {
        String id = consumers.eventId().apply(message);
        boolean exhausted = attempts >= policy.retry().maxAttempts();
        if (exhausted && policy.action() != FailurePolicy.Action.RETRY) {
            boolean skip = policy.action() == FailurePolicy.Action.SKIP;
            ConsumerLog.EXHAUSTED.log(cause, id, channel, attempts, skip ? "is skipped" : "is nacked");
            finish(() -> skip ? message.ack() : message.nack(cause));
            return;
        }
        if (exhausted) {
            ConsumerLog.EXHAUSTED.limited(
                    limiter,
                    channel,
                    cause,
                    id,
                    channel,
                    attempts,
                    "blocks later ones while it is retried. Fix the cause, or set '" + FailurePolicy.key(channel)
                            + "'");
        } else {
            ConsumerLog.RETRYING.limited(limiter, channel, null, id, channel, cause);
        }
        // A new task, because Open Liberty keeps the connections of this one until it ends.
        execute(() -> {
            if (thread.pause(policy.delayNanos(failures))) {
                deliver(message, failures, attempts);
            }
        });
    }

    /** Does not wait for the ack, which Open Liberty may complete only with a later offset commit. */
    private void finish(Supplier<CompletionStage<Void>> response) {
        CompletableFuture.completedStage(response).thenCompose(Supplier::get).whenComplete((done, failure) -> {
            if (failure != null && !thread.isStopped()) {
                ConsumerLog.CONNECTOR_FAILED.limited(
                        limiter, channel, failure, channel, "failed to ack or nack an event");
            }
        });
        requireNonNull(subscription).request(1);
    }

    @Override
    public void onError(Throwable cause) {
        ended(cause);
    }

    @Override
    public void onComplete() {
        ended(null);
    }

    /** Reports after a pause, since a connector may shut down before the outbox does; then once a minute. */
    private void ended(@Nullable Throwable cause) {
        thread.execute(() -> {
            while (thread.pause(policy.delayNanos(1))) {
                consumers.reportFailure().run();
                ConsumerLog.CONNECTOR_FAILED.limited(
                        limiter,
                        "ended",
                        cause,
                        channel,
                        "has stopped delivering. Fix the cause and restart the application");
            }
        });
    }

    private void execute(Runnable task) {
        thread.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                ended(e);
            }
        });
    }
}
