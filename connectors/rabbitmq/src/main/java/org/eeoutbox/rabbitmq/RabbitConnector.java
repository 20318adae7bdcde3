package org.eeoutbox.rabbitmq;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eclipse.microprofile.reactive.messaging.spi.IncomingConnectorFactory;
import org.eclipse.microprofile.reactive.messaging.spi.OutgoingConnectorFactory;
import org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder;
import org.eclipse.microprofile.reactive.streams.operators.ReactiveStreams;
import org.eclipse.microprofile.reactive.streams.operators.SubscriberBuilder;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.support.ReceiveLoop;
import org.reactivestreams.Subscription;

/** Publishes the outbox's events to RabbitMQ, and consumes queues. Wiring needs no broker. Thread-safe. */
@ApplicationScoped
@Connector(RabbitConnector.NAME)
public class RabbitConnector implements IncomingConnectorFactory, OutgoingConnectorFactory {

    static final String NAME = "outbox-rabbitmq";

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

    private final List<QueueReceiver.Source> sources = new CopyOnWriteArrayList<>();
    private final List<ReceiveLoop<?>> loops = new CopyOnWriteArrayList<>();
    private final IncomingChannels channels = new IncomingChannels();
    private final List<RabbitPublisher> publishers = new CopyOnWriteArrayList<>();

    /** For the container. */
    public RabbitConnector() {}

    @Override
    public PublisherBuilder<? extends Message<?>> getPublisherBuilder(Config config) {
        QueueReceiver.Source source = QueueReceiver.Source.of(RabbitAttributes.of(config));
        sources.add(source);
        return ReactiveStreams.<Message<byte[]>>fromPublisher(subscriber -> {
            ReceiveLoop<ReceivedMessage> loop = new ReceiveLoop<>(
                    new QueueReceiver(source),
                    subscriber::onNext,
                    subscriber::onError,
                    channels.register(source.channel()));
            loops.add(loop);
            subscriber.onSubscribe(new Subscription() {
                @Override
                public void request(long count) {
                    loop.request(count);
                }

                @Override
                public void cancel() {
                    loop.cancel();
                }
            });
            loop.start(source.connections());
        });
    }

    @Produces
    IncomingChannels incomingChannels() {
        return channels;
    }

    /** Demand is unbounded, because the relay limits its sends in flight. */
    @Override
    public SubscriberBuilder<? extends Message<?>, Void> getSubscriberBuilder(Config config) {
        RabbitAttributes attributes = RabbitAttributes.of(config);
        RabbitConnections connections = new RabbitConnections(attributes);
        Topology.Exchange exchange = Topology.Exchange.of(attributes);
        RabbitPublisher publisher = new RabbitPublisher(
                connections,
                exchange.name(),
                withOwnQueues(exchange, connections.endpoint()),
                attributes.confirmTimeout());
        publishers.add(publisher);
        return ReactiveStreams.<Message<?>>builder().forEach(message -> publish(publisher, message));
    }

    /** If another queue is bound already, the application's own consumers would miss what precedes their binding. */
    private Topology withOwnQueues(Topology.Exchange exchange, RabbitEndpoint endpoint) {
        return connection -> {
            exchange.declare(connection);
            for (QueueReceiver.Source source : sources) {
                if (source.connections().endpoint().equals(endpoint)
                        && source.queue().exchange().name().equals(exchange.name())) {
                    source.queue().declare(connection);
                }
            }
        };
    }

    private static void publish(RabbitPublisher publisher, Message<?> message) {
        if (message.getPayload() instanceof Publication publication) {
            publisher
                    .publish(publication)
                    .handle((done, failure) -> failure == null ? message.ack() : message.nack(failure.getCause()));
        } else {
            message.nack(new IllegalArgumentException(NAME
                    + " publishes only the outbox's events. Fire an @Outboxed event instead of using an emitter."));
        }
    }

    @PreDestroy
    void close() {
        loops.forEach(ReceiveLoop::stop);
        loops.forEach(loop -> loop.stopAndWait(STOP_TIMEOUT));
        publishers.forEach(RabbitPublisher::close);
    }
}
