package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.connector.AggregateGate;
import org.eeoutbox.internal.log.LogLimiter;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Feeds one subscriber from a queue, on a thread of its own, and reconnects until it is cancelled. Thread-safe. */
final class QueueSubscription implements Subscription {

    static final int PREFETCH = 100;

    private static final long MIN_DELAY_MILLIS = 250;
    private static final long MAX_DELAY_MILLIS = 5_000;
    private static final long STOP_MILLIS = 3_000;
    private static final long LAST_ACKS_MILLIS = 1_000;

    /** A validated incoming channel. */
    record Source(
            String channel, Connections connections, Topology.BoundQueue queue, int prefetch, boolean holdsSuccessors) {

        static Source of(Attributes attributes) {
            String strategy =
                    attributes.text("failure-strategy").orElse("requeue").toLowerCase(Locale.ROOT);
            attributes.check(
                    "failure-strategy", Set.of("requeue", "reject").contains(strategy), "'requeue' or 'reject'");
            return new Source(
                    attributes.channel(),
                    new Connections(attributes),
                    Topology.BoundQueue.of(attributes, strategy.equals("reject")),
                    attributes.unsignedShort("prefetch", PREFETCH),
                    attributes.flag(AggregateGate.ATTRIBUTE, false) && !strategy.equals("reject"));
        }
    }

    private final Source source;
    private final Subscriber<? super Message<byte[]>> subscriber;
    private final Thread thread;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private final Object lock = new Object();
    private volatile boolean cancelled;
    private long delayMillis = MIN_DELAY_MILLIS;
    private long demand;

    QueueSubscription(Source source, Subscriber<? super Message<byte[]>> subscriber) {
        this.source = source;
        this.subscriber = subscriber;
        this.thread = source.connections().newThread(this::run);
    }

    void start() {
        subscriber.onSubscribe(this);
        thread.start();
    }

    @Override
    public void request(long count) {
        if (count <= 0) {
            cancel();
            subscriber.onError(
                    new IllegalArgumentException("A request must be positive (Reactive Streams, rule 3.9)."));
            return;
        }
        update(() -> demand += Math.min(count, Long.MAX_VALUE - demand));
    }

    @Override
    public void cancel() {
        update(() -> cancelled = true);
    }

    /** Cancels, and lets the connection close while the application's classes can still be loaded. */
    void close() {
        cancel();
        try {
            thread.join(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void update(Runnable change) {
        synchronized (lock) {
            change.run();
            lock.notifyAll();
        }
    }

    private void run() {
        while (!cancelled) {
            String reason;
            try (BrokerConnection connection = source.connections().open()) {
                source.queue().declare(connection);
                reason = new Session(connection.openChannel()).consume();
            } catch (IOException | TimeoutException | InterruptedException | RuntimeException | Error e) {
                reason = Replies.describe(e);
            }
            String suppressed = limiter.admit("disconnected");
            if (!cancelled && suppressed != null) {
                RabbitLog.DISCONNECTED.log(
                        source.channel(), source.connections().endpoint(), reason, suppressed);
            }
            backOff();
        }
    }

    private void backOff() {
        synchronized (lock) {
            long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMillis);
            delayMillis = Math.min(2 * delayMillis, MAX_DELAY_MILLIS);
            while (!cancelled && deadline - System.nanoTime() > 0) {
                try {
                    TimeUnit.NANOSECONDS.timedWait(lock, deadline - System.nanoTime());
                } catch (InterruptedException e) {
                    // A subscriber may have left the flag set. Only cancel() ends this thread.
                }
            }
        }
    }

    /** One AMQP channel. When it ends, the broker requeues all its unacked deliveries in their order. */
    private final class Session {

        private final Channel channel;
        private final AggregateGate<ReceivedMessage> prefetched = new AggregateGate<>();
        private int outstanding;
        private @Nullable String endReason;

        Session(Channel channel) {
            this.channel = channel;
        }

        /** Returns why it has ended. */
        String consume() throws IOException, InterruptedException {
            channel.addShutdownListener(cause -> end(Replies.describe(cause)));
            channel.basicQos(source.prefetch());
            channel.basicConsume(
                    source.queue().name(),
                    false,
                    (tag, delivery) -> received(delivery),
                    tag -> end("the queue was deleted or is unavailable"));
            Optional.ofNullable(limiter.admit("consuming"))
                    .ifPresent(suppressed -> RabbitLog.CONSUMING.log(
                            source.channel(),
                            source.queue().name(),
                            source.connections().endpoint(),
                            suppressed));
            for (ReceivedMessage next = awaitMessage(); next != null; next = awaitMessage()) {
                subscriber.onNext(next);
            }
            return awaitLastAcks();
        }

        private void received(Delivery delivery) {
            long tag = delivery.getEnvelope().getDeliveryTag();
            EventMetadata metadata = ReceivedMessage.metadata(delivery);
            String aggregate = source.holdsSuccessors() ? AggregateGate.aggregateOf(metadata) : null;
            var message = new ReceivedMessage(delivery, metadata, () -> ack(tag, aggregate), () -> nack(tag));
            update(() -> prefetched.add(aggregate, message));
        }

        /** Null at the end of the session. */
        private @Nullable ReceivedMessage awaitMessage() throws InterruptedException {
            synchronized (lock) {
                while (!cancelled && endReason == null && (demand == 0 || !prefetched.hasNext())) {
                    lock.wait();
                }
                if (cancelled || endReason != null) {
                    return null;
                }
                demand--;
                outstanding++;
                return prefetched.poll();
            }
        }

        /** The acks of other aggregates have waited behind a nack. Without them, one bad message would stop them all. */
        private String awaitLastAcks() throws InterruptedException {
            long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LAST_ACKS_MILLIS);
            synchronized (lock) {
                while (source.holdsSuccessors() && !cancelled && outstanding > 0 && deadline - System.nanoTime() > 0) {
                    TimeUnit.NANOSECONDS.timedWait(lock, deadline - System.nanoTime());
                }
                return Objects.requireNonNullElse(endReason, "cancelled");
            }
        }

        private void ack(long tag, @Nullable String aggregate) {
            respond(open -> open.basicAck(tag, false));
            update(() -> {
                delayMillis = MIN_DELAY_MILLIS;
                outstanding--;
                prefetched.acked(aggregate);
            });
        }

        private void nack(long tag) {
            if (source.queue().rejects()) {
                respond(open -> open.basicReject(tag, false));
            } else {
                // Requeueing only this message would let the prefetched ones overtake it, and retry without a pause.
                end("a message was nacked and is requeued");
            }
            update(() -> outstanding--);
        }

        /** A lost response causes a redelivery. Failing instead would make Reactive Messaging cancel the channel. */
        private void respond(Topology.Request response) {
            try {
                response.send(channel);
            } catch (IOException | ShutdownSignalException e) {
                end(Replies.describe(e));
            }
        }

        private void end(String reason) {
            update(() -> {
                endReason = reason;
                prefetched.clear();
            });
        }
    }
}
