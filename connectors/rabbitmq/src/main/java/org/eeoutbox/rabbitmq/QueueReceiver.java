package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.connector.AggregateGate;
import org.eeoutbox.internal.connector.ReceiveLoop;
import org.eeoutbox.internal.connector.Receiver;
import org.eeoutbox.internal.log.LogLimiter;
import org.jspecify.annotations.Nullable;

/** Receives from one queue. The broker pushes its messages, and each ack goes back at once. Thread-safe. */
final class QueueReceiver implements Receiver<ReceivedMessage> {

    static final int PREFETCH = 100;

    private static final Duration FETCH = Duration.ofMillis(100);
    private static final Duration LAST_ACKS = Duration.ofSeconds(1);
    private static final Duration LAST_CALL = Duration.ofSeconds(2);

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
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private volatile @Nullable Session current;

    QueueReceiver(Source source) {
        this.source = source;
    }

    @Override
    public Client open(ReceiveLoop<ReceivedMessage> loop) throws IOException, TimeoutException {
        BrokerConnection connection = source.connections().open();
        try {
            source.queue().declare(connection);
            Session session = new Session(connection, loop);
            current = session;
            session.subscribe();
            return session;
        } catch (IOException | RuntimeException | Error e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public @Nullable ReceivedMessage poll() {
        Session session = current;
        return session == null ? null : session.poll();
    }

    /** Not a nack, which may reject it. */
    @Override
    public void redeliver(ReceivedMessage message, Throwable failure) {
        Optional.ofNullable(current).ifPresent(session -> session.requeue(Replies.describe(failure)));
    }

    @Override
    public Failure failed(Throwable failure) {
        String reason = Replies.describe(failure);
        logDisconnect(reason);
        return new Failure(
                "Cannot receive from the queue '" + source.queue().name() + "' of "
                        + source.connections().endpoint() + ": " + reason,
                Recovery.RETRY);
    }

    private void logDisconnect(String reason) {
        String suppressed = limiter.admit("disconnected");
        if (suppressed != null) {
            RabbitLog.DISCONNECTED.log(source.channel(), source.connections().endpoint(), reason, suppressed);
        }
    }

    /** One connection with one AMQP channel. When it ends, the broker requeues all its unacked deliveries in their order. */
    private final class Session implements Client {

        private final BrokerConnection connection;
        private final Channel channel;
        private final ReceiveLoop<ReceivedMessage> loop;
        private final AggregateGate<ReceivedMessage> prefetched = new AggregateGate<>();
        private int outstanding;
        private boolean ended;
        private volatile @Nullable String requeueReason;
        private volatile @Nullable Exception failure;

        Session(BrokerConnection connection, ReceiveLoop<ReceivedMessage> loop) throws IOException {
            this.connection = connection;
            this.channel = connection.openChannel();
            this.loop = loop;
        }

        /** The broker's consent is the evidence. It lasts until the broker cancels the consumer, or heartbeats fail. */
        void subscribe() throws IOException {
            channel.addShutdownListener(this::fail);
            channel.basicQos(source.prefetch());
            String queue = source.queue().name();
            channel.basicConsume(
                    queue,
                    false,
                    (tag, delivery) -> received(delivery),
                    tag -> fail(new IOException("the queue was deleted or is unavailable")));
            loop.status().receiving("consumes the queue '" + queue + "'");
            Optional.ofNullable(limiter.admit("consuming"))
                    .ifPresent(suppressed -> RabbitLog.CONSUMING.log(
                            source.channel(), queue, source.connections().endpoint(), suppressed));
        }

        private void received(Delivery delivery) {
            long tag = delivery.getEnvelope().getDeliveryTag();
            EventMetadata metadata = ReceivedMessage.metadata(delivery);
            String aggregate = source.holdsSuccessors() ? AggregateGate.aggregateOf(metadata) : null;
            var message = new ReceivedMessage(delivery, metadata, () -> ack(tag, aggregate), () -> nack(tag));
            update(() -> prefetched.add(aggregate, message));
        }

        synchronized @Nullable ReceivedMessage poll() {
            ReceivedMessage next = ended ? null : prefetched.poll();
            outstanding += next == null ? 0 : 1;
            return next;
        }

        @Override
        public void fetch() throws Exception {
            await(() -> ended, FETCH);
            Exception cause = failure;
            if (cause != null) {
                throw cause;
            }
        }

        /** The acks of other aggregates have waited behind a nack. Without them, one bad message would stop them all. */
        @Override
        public boolean settle() throws InterruptedException {
            String reason = requeueReason;
            if (reason == null) {
                return true;
            }
            await(() -> !source.holdsSuccessors() || outstanding == 0, LAST_ACKS);
            logDisconnect(reason);
            return false;
        }

        @Override
        public void finish() throws InterruptedException {
            loop.awaitSubscriber(LAST_CALL);
        }

        private synchronized void await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
            long deadline = System.nanoTime() + timeout.toNanos();
            while (!condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        }

        private void ack(long tag, @Nullable String aggregate) {
            respond(open -> open.basicAck(tag, false));
            update(() -> {
                outstanding--;
                prefetched.acked(aggregate);
            });
        }

        private void nack(long tag) {
            if (source.queue().rejects()) {
                respond(open -> open.basicReject(tag, false));
            } else {
                // Requeueing only this message would let the prefetched ones overtake it, and retry without a pause.
                requeue("a message was nacked and is requeued");
            }
            update(() -> outstanding--);
        }

        /** A lost response causes a redelivery. Failing instead would make Reactive Messaging cancel the channel. */
        private void respond(Topology.Request response) {
            try {
                response.send(channel);
            } catch (IOException | ShutdownSignalException e) {
                fail(e);
            }
        }

        synchronized void requeue(String reason) {
            requeueReason = reason;
            end();
        }

        private synchronized void fail(Exception cause) {
            if (failure == null) {
                failure = cause;
            }
            end();
        }

        private synchronized void end() {
            ended = true;
            prefetched.clear();
            notifyAll();
        }

        private synchronized void update(Runnable change) {
            change.run();
            if (ended) {
                notifyAll();
            } else if (prefetched.hasNext()) {
                loop.wake();
            }
        }

        @Override
        public void close() {
            end();
            connection.close();
        }
    }
}
