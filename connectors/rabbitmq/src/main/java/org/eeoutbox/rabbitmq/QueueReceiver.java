package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.connector.AggregateGate;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.support.BrokerReceiver;
import org.eeoutbox.internal.support.MemoryFailures;
import org.eeoutbox.internal.support.ReceiveLoop;
import org.eeoutbox.internal.trace.ParentSpan;
import org.jspecify.annotations.Nullable;

/**
 * Receives from one queue. The broker pushes its messages, and each ack goes back at once. Thread-safe.
 *
 * <p>The channel counts as receiving while the broker has its subscription, even as the standby of a single active consumer.
 * Heartbeats reveal a silent broker within about 45 seconds.
 *
 * <p>After a nack with {@code requeue}, the unacked messages are delivered again from memory, in order. The nacked message
 * returns to the broker only if the receiver holds no other.
 */
final class QueueReceiver implements BrokerReceiver<ReceivedMessage> {

    static final int PREFETCH = 100;

    private static final Duration FETCH = Duration.ofMillis(100);
    private static final Duration REDELIVERY_DELAY = Duration.ofSeconds(1);
    private static final Duration REBIND_INTERVAL = Duration.ofSeconds(10);
    private static final Duration LAST_CALL = Duration.ofSeconds(2);

    /** More than a rolling restart usually causes. */
    private static final int SUSPICIOUS_RETURNS = 3;

    /** After so many redeliveries from memory, a message's failure no longer looks like a passing one. */
    private static final int SUSPICIOUS_REDELIVERIES = 3;

    /** The default priority changes nothing for a queue. A stream rejects it, and AMQP has no other way to recognize one. */
    private static final Map<String, Object> NO_STREAM = Map.of("x-priority", 0);

    /** The client has no exception of its own for a body above the limit that {@link RabbitConnections} sets. */
    private static final String BODY_TOO_LARGE = "Message body is too large";

    /** A validated incoming channel. */
    record Source(
            String channel,
            RabbitConnections connections,
            Topology.BoundQueue queue,
            int prefetch,
            boolean holdsSuccessors) {

        static Source of(RabbitAttributes attributes) {
            String strategy =
                    attributes.text("failure-strategy").orElse("requeue").toLowerCase(Locale.ROOT);
            attributes.check(
                    "failure-strategy", Set.of("requeue", "reject").contains(strategy), "'requeue' or 'reject'");
            return new Source(
                    attributes.channel(),
                    new RabbitConnections(attributes),
                    Topology.BoundQueue.of(attributes, strategy.equals("reject")),
                    attributes.unsignedShort("prefetch", PREFETCH),
                    attributes.flag(AggregateGate.ATTRIBUTE, false) && !strategy.equals("reject"));
        }
    }

    private final Source source;
    private final ExchangeMarker marker;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private final MemoryFailures memoryFailures = new MemoryFailures(System::nanoTime);
    private volatile @Nullable Session current;

    // Whether the log still lacks the end of what it has last reported. Only the receive loop uses them.
    private boolean awaitsSubscription = true;
    private boolean awaitsBinding;

    QueueReceiver(Source source) {
        this.source = source;
        this.marker = new ExchangeMarker(source.channel(), source.queue());
    }

    @Override
    public Client open(ReceiveLoop<ReceivedMessage> loop) throws IOException, TimeoutException {
        BrokerConnection connection = source.connections().open();
        try {
            awaitsBinding |= marker.reportIfDeleted(connection);
            source.queue().declare(connection);
            marker.place(connection);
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
        Optional.ofNullable(current).ifPresent(session -> session.pause(Replies.describe(failure)));
    }

    @Override
    public Failure failed(Throwable failure) {
        String reason = Replies.describe(failure);
        if (MemoryFailures.isOne(failure) || reason.contains(BODY_TOO_LARGE)) {
            return memoryFailures.add(source.channel(), source.queue().name(), failure);
        }
        if (reason.contains("rabbit_stream_queue")) {
            reason =
                    "it is a stream, and streams are not supported, since they do not remember what was acked. Consume a"
                            + " quorum queue that is bound to the same exchange.";
        }
        logDisconnect(reason);
        return new Failure(
                "Cannot receive from the queue '" + source.queue().name() + "' of "
                        + source.connections().endpoint() + ": " + reason,
                Recovery.RETRY);
    }

    private void logDisconnect(String reason) {
        awaitsSubscription |= RabbitLog.DISCONNECTED.limited(
                limiter, "", null, source.channel(), source.connections().endpoint(), reason);
    }

    /**
     * One connection with one AMQP channel. After a nack it delivers its unacked messages again itself, because the broker
     * has no safe way to do that. Closing the connection counts against the delivery limit of every prefetched message, and
     * a quorum queue puts returned messages behind those that were returned earlier.
     */
    private final class Session implements Client {

        private final BrokerConnection connection;
        private final Channel channel;
        private final ReceiveLoop<ReceivedMessage> loop;

        /** By delivery tag, in the queue's order. */
        private final Map<Long, Delivery> unacked = new LinkedHashMap<>();

        /** Each redelivery replaces it. Responses to the messages of an earlier one are ignored. */
        private AggregateGate<ReceivedMessage> prefetched = new AggregateGate<>();

        private @Nullable String pauseReason;
        private long pausedAt;
        private long oldestRedelivered;
        private int redeliveries;
        private long boundAt = System.nanoTime();
        private boolean ended;
        private @Nullable Exception failure;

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
                    NO_STREAM,
                    (tag, delivery) -> received(delivery),
                    tag -> fail(new IOException("the queue was deleted or is unavailable")));
            reportReceiving();
            if (awaitsSubscription) {
                awaitsSubscription = false;
                RabbitLog.CONSUMING.log(
                        source.channel(), queue, source.connections().endpoint());
            }
        }

        private void reportReceiving() {
            loop.status().receiving("consumes the queue '" + source.queue().name() + "'");
            if (awaitsBinding) {
                awaitsBinding = false;
                RabbitLog.BOUND.log(source.channel(), source.queue().name());
            }
        }

        private void received(Delivery delivery) {
            Map<String, Object> headers = delivery.getProperties().getHeaders();
            if (headers != null
                    && delivery.getEnvelope().isRedeliver()
                    && headers.get("x-delivery-count") instanceof Long returns
                    && returns >= SUSPICIOUS_RETURNS) {
                RabbitLog.RETURNED.limited(
                        limiter, "", null, source.channel(), source.queue().name(), returns);
            }
            update(() -> {
                unacked.put(delivery.getEnvelope().getDeliveryTag(), delivery);
                enqueue(delivery);
            });
        }

        private void enqueue(Delivery delivery) {
            long tag = delivery.getEnvelope().getDeliveryTag();
            EventMetadata metadata = ReceivedMessage.metadata(delivery);
            String aggregate = source.holdsSuccessors() ? AggregateGate.aggregateOf(metadata) : null;
            AggregateGate<ReceivedMessage> gate = prefetched;
            gate.add(
                    aggregate,
                    new ReceivedMessage(
                            delivery,
                            metadata,
                            loop.assignment(),
                            () -> ack(gate, tag, aggregate),
                            () -> nack(gate, tag)));
        }

        synchronized @Nullable ReceivedMessage poll() {
            return ended || pauseReason != null ? null : prefetched.poll();
        }

        @Override
        @SuppressWarnings("WaitNotInLoop") // The receive loop calls it again.
        public synchronized void fetch() throws Exception {
            if (failure == null) {
                wait(FETCH.toMillis());
            }
            if (failure != null) {
                throw failure;
            }
        }

        @Override
        public boolean settle() {
            if (System.nanoTime() - boundAt >= REBIND_INTERVAL.toNanos()) {
                rebind();
                boundAt = System.nanoTime();
            }
            return resumeIfDue();
        }

        /** Deleting an exchange deletes its bindings, and the broker does not tell the queue's consumers. */
        private void rebind() {
            try {
                awaitsBinding |= marker.reportIfDeleted(connection);
                source.queue().bind(connection);
                marker.place(connection);
                reportReceiving();
            } catch (IOException e) {
                String cause = "Cannot bind the queue '" + source.queue().name() + "': " + Replies.describe(e);
                loop.status().notReceiving(cause);
                awaitsBinding |= RabbitLog.UNBOUND.limited(limiter, "", null, source.channel(), cause);
            }
        }

        /** Returns false if the broker is to requeue a message. That harms no other, and lets a delivery limit apply. */
        private synchronized boolean resumeIfDue() {
            String reason = pauseReason;
            if (reason == null || System.nanoTime() - pausedAt < REDELIVERY_DELAY.toNanos()) {
                return true;
            }
            if (unacked.size() == 1) {
                logDisconnect(reason + "; the message is requeued, which counts against the queue's delivery limit");
                return false;
            }
            RabbitLog.REDELIVERING.limited(limiter, "", null, source.channel(), unacked.size(), reason);
            warnIfBlocked();
            update(() -> {
                pauseReason = null;
                prefetched = new AggregateGate<>();
                unacked.values().forEach(this::enqueue);
            });
            return true;
        }

        /** The connector cannot see a queue's delivery limit, so it cannot tell whether the application relies on one. */
        private void warnIfBlocked() {
            if (unacked.isEmpty() || source.queue().rejects()) {
                return;
            }
            long oldest = unacked.keySet().iterator().next();
            redeliveries = oldest == oldestRedelivered ? redeliveries + 1 : 1;
            oldestRedelivered = oldest;
            if (redeliveries >= SUSPICIOUS_REDELIVERIES) {
                RabbitLog.NO_DELIVERY_LIMIT.limited(
                        limiter,
                        "",
                        null,
                        source.channel(),
                        redeliveries,
                        source.queue().name());
            }
        }

        @Override
        public void finish() throws InterruptedException {
            loop.awaitSubscriber(LAST_CALL);
        }

        private void ack(AggregateGate<ReceivedMessage> gate, long tag, @Nullable String aggregate) {
            if (remove(gate, tag)) {
                respond(open -> open.basicAck(tag, false));
                update(() -> gate.acked(aggregate));
            }
        }

        private void nack(AggregateGate<ReceivedMessage> gate, long tag) {
            if (!source.queue().rejects()) {
                update(() -> {
                    if (gate == prefetched) {
                        pause("a message was nacked");
                    }
                });
            } else if (remove(gate, tag)) {
                respond(open -> open.basicReject(tag, false));
            }
        }

        private synchronized boolean remove(AggregateGate<ReceivedMessage> gate, long tag) {
            return gate == prefetched && unacked.remove(tag) != null;
        }

        /** A lost response causes a redelivery. Failing instead would make Reactive Messaging cancel the channel. */
        private void respond(Topology.Request response) {
            try {
                ParentSpan.unsampled().run(() -> response.send(channel));
            } catch (IOException | ShutdownSignalException e) {
                fail(e);
            }
        }

        /** Acks still count meanwhile. Those of other aggregates may have waited behind the nack. */
        synchronized void pause(String reason) {
            if (pauseReason == null) {
                pauseReason = reason;
                pausedAt = System.nanoTime();
            }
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
            unacked.clear();
            notifyAll();
        }

        private synchronized void update(Runnable change) {
            change.run();
            if (!ended && prefetched.hasNext()) {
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
