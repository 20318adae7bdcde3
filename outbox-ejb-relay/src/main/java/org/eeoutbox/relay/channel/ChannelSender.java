package org.eeoutbox.relay.channel;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.engine.BrokerDestination;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Publishes on one channel, and replaces a connection that is cancelled, stalled or broken. Thread-safe. */
@NullMarked
final class ChannelSender implements BrokerDestination {

    private static final CompletionStage<Void> DONE = CompletableFuture.completedFuture(null);

    private final ChannelSettings channel;
    private final CloudEventAttributes cloudEvent;
    private final ChannelConnector connector;
    private final ConnectorBuffer firstBuffer;
    private final @Nullable CircuitBreakers breakers;
    private volatile @Nullable Connection current;

    /** Stays open until the next replacement, since it may still ack what it has. */
    private @Nullable Sink previous;

    private boolean closed;

    ChannelSender(ChannelSettings channel, String source, ChannelConnector connector, ConnectorBuffer firstBuffer) {
        this.channel = channel;
        this.cloudEvent = new CloudEventAttributes(source);
        this.connector = connector;
        this.firstBuffer = firstBuffer;
        this.breakers = channel.bound()
                .template()
                .filter(template -> !template.isConstant())
                .map(template -> new CircuitBreakers(channel.bound(), template, System::nanoTime))
                .orElse(null);
    }

    @Override
    public CompletionStage<Void> publish(OutboxEvent event) {
        return route(event, cloudEvent);
    }

    @Override
    public CompletionStage<Void> replay(OutboxEvent event) {
        return route(event, cloudEvent.forReplay());
    }

    /** Nothing orders the sends to different destinations, and each needs its own circuit breaker. */
    @Override
    public boolean pipelines() {
        return breakers == null && channel.bound().pipelines();
    }

    @Override
    public List<CompletionStage<Void>> publishAll(List<OutboxEvent> events) {
        return usableConnection().sendAll(events);
    }

    private CompletionStage<Void> route(OutboxEvent event, CloudEventAttributes attributes) {
        return breakers == null
                ? transmit(event, attributes)
                : breakers.send(event, routed -> transmit(routed, attributes));
    }

    private CompletionStage<Void> transmit(OutboxEvent event, CloudEventAttributes attributes) {
        return usableConnection().send(event, attributes);
    }

    private Connection usableConnection() {
        Connection known = current;
        Connection connection = known == null ? first() : known;
        boolean stalled = connection.buffer.isStalled();
        if ((stalled || connection.sink.isCancelled() || connection.isBroken()) && !replace(connection)) {
            if (connection.sink.isCancelled()) {
                throw new CancelledChannelException(channel.name());
            }
            if (stalled) {
                connection.buffer.clear();
            }
        }
        return Objects.requireNonNull(current);
    }

    /** A stuck client causes no further sends, so it has to be found from outside. */
    @Override
    public synchronized void heartbeat() {
        Connection stuck = current;
        if (stuck != null && !closed && connector.inspect() && replace(stuck)) {
            previous = null;
            stuck.sink.close();
            stuck.buffer.nackAll(new IOException("The channel was reconnected with other settings."));
        }
    }

    /** The server closes only the connection that it has wired. */
    synchronized void close() {
        if (!closed && current != null) {
            Stream.of(current.sink, previous).filter(Line.class::isInstance).forEach(Sink::close);
        }
        closed = true;
    }

    /** Not before the first send: by then the server has wired the channel. */
    private synchronized Connection first() {
        if (current == null) {
            current = new Connection(connector.first(), firstBuffer);
        }
        return current;
    }

    /** Returns whether the connection has a successor now, perhaps opened by another thread. */
    private synchronized boolean replace(Connection old) {
        if (current == old && !closed) {
            connector.next().ifPresent(sink -> {
                current = new Connection(sink, old.buffer.forNewConnection());
                // Until one gets through, this happens at each retry of the relay.
                if (!old.isBroken() || old.sink instanceof Sink.Wired) {
                    RelayLog.RECONNECTED.log(channel.name());
                }
                old.sink.end();
                Optional.ofNullable(previous).ifPresent(Sink::close);
                previous = old.sink;
            });
        }
        return current != old;
    }

    private final class Connection {

        private final Sink sink;
        private final ConnectorBuffer buffer;
        private volatile boolean hasAcked;
        private volatile boolean suspect;

        Connection(Sink sink, ConnectorBuffer buffer) {
            this.sink = sink;
            this.buffer = buffer;
        }

        boolean isBroken() {
            return suspect && !hasAcked;
        }

        @SuppressWarnings("unchecked")
        CompletionStage<Void> send(OutboxEvent event, CloudEventAttributes attributes) {
            return buffer.publish(event, entry -> {
                Object made = channel.bound().message(event, attributes);
                Message<Object> message = made instanceof Message
                        ? ((Message<Object>) made).withAck(() -> ack(entry)).withNack(cause -> nack(entry::nack, cause))
                        : Message.of(made, () -> ack(entry), cause -> nack(entry::nack, cause));
                // A Java agent carries the span to the thread on which SmallRye's connector sends.
                ParentSpan.of(event.message().headers()).run(() -> sink.send(message));
            });
        }

        /** Bypasses the buffer: an event that joined an earlier send would no longer precede its successors. */
        List<CompletionStage<Void>> sendAll(List<OutboxEvent> events) {
            List<Object> messages = events.stream()
                    .map(event -> channel.bound().message(event, cloudEvent))
                    .toList();
            PendingBatch batch = new PendingBatch(messages, () -> hasAcked = true, this::nack);
            sink.send(Message.of(batch, () -> DONE, batch::nackAll));
            return batch.results();
        }

        private CompletionStage<Void> ack(ConnectorBuffer.Entry entry) {
            hasAcked = true;
            entry.ack();
            return DONE;
        }

        private CompletionStage<Void> nack(Consumer<Throwable> report, @Nullable Throwable cause) {
            Throwable failure = cause == null ? new IllegalStateException("The connector gave no reason.") : cause;
            try {
                failure = new BrokerFailures(channel.bound()).unwrap(failure);
                if (channel.bound().onNack(failure)) {
                    suspect = true;
                }
            } finally {
                report.accept(failure);
            }
            return DONE;
        }
    }
}
