package org.eeoutbox.kafka;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eclipse.microprofile.reactive.messaging.spi.IncomingConnectorFactory;
import org.eclipse.microprofile.reactive.messaging.spi.OutgoingConnectorFactory;
import org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder;
import org.eclipse.microprofile.reactive.streams.operators.ReactiveStreams;
import org.eclipse.microprofile.reactive.streams.operators.SubscriberBuilder;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.SendBatch;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.support.ReceiveLoop;

/** Publishes the outbox's events and consumes topics, with one Kafka client per channel. Wiring needs no broker. Thread-safe. */
@ApplicationScoped
@Connector(OutboxKafkaConnector.NAME)
public class OutboxKafkaConnector implements IncomingConnectorFactory, OutgoingConnectorFactory {

    static final String NAME = "outbox-kafka";

    /** Longer than a member needs for its running calls, its last commit and leaving the group. */
    private static final Duration STOP = Duration.ofSeconds(20);

    private final List<KafkaPublisher> publishers = new CopyOnWriteArrayList<>();
    private final List<SerializingStage> stages = new CopyOnWriteArrayList<>();
    private final List<ReceiveLoop<?>> receivers = new CopyOnWriteArrayList<>();
    private final IncomingChannels incoming = new IncomingChannels();

    /** For the container. */
    public OutboxKafkaConnector() {}

    /** Each subscriber becomes a member of the channel's group. */
    @Override
    public PublisherBuilder<? extends Message<?>> getPublisherBuilder(Config config) {
        ClassLoader loader = ApplicationLoader.of(OutboxKafkaConnector.class);
        String servers = ConfigProvider.getConfig(loader)
                .getOptionalValue("kafka.bootstrap.servers", String.class)
                .orElse("localhost:9092");
        ReceiverSettings settings = new ReceiverSettings(config, servers);
        RecordDecoder.check(settings);
        KafkaReceiver.loadProtocol();
        return ReactiveStreams.<Message<Object>>fromPublisher(subscriber -> receivers.add(
                KafkaReceiver.start(settings, subscriber, incoming.register(settings.channel()), loader)));
    }

    @Produces
    IncomingChannels incomingChannels() {
        return incoming;
    }

    /** Demand is unbounded, because the relay limits its sends in flight. */
    @Override
    public SubscriberBuilder<? extends Message<?>, Void> getSubscriberBuilder(Config config) {
        ProducerSettings settings = ProducerSettings.of(config);
        KafkaPublisher publisher = new KafkaPublisher(settings);
        publishers.add(publisher);
        Config application = ConfigProvider.getConfig(ApplicationLoader.of(OutboxKafkaConnector.class));
        Optional<SerializingStage> stage = ValueSerializer.factory(settings, application)
                .map(factory ->
                        new SerializingStage(settings.channel(), factory, publisher::publish, System::nanoTime));
        stage.ifPresent(stages::add);
        Consumer<SendBatch> first = stage.isPresent() ? stage.get()::publish : publisher::publish;
        return ReactiveStreams.<Message<?>>builder().forEach(message -> publish(first, message));
    }

    private static void publish(Consumer<SendBatch> publisher, Message<?> message) {
        if (message.getPayload() instanceof SendBatch batch) {
            publisher.accept(batch);
            message.ack();
        } else if (message.getPayload() instanceof ProducerRecord) {
            publisher.accept(new Single(message));
        } else {
            message.nack(new IllegalArgumentException(NAME
                    + " publishes only the outbox's events. Fire an @Outboxed event instead of using an emitter."));
        }
    }

    @PreDestroy
    void close() {
        receivers.forEach(ReceiveLoop::stop); // They commit and leave their groups side by side.
        stages.forEach(SerializingStage::close);
        publishers.forEach(KafkaPublisher::close);
        receivers.forEach(each -> each.stopAndWait(STOP));
    }

    private record Single(Message<?> message) implements SendBatch {

        @Override
        public List<?> messages() {
            return List.of(message.getPayload());
        }

        @Override
        public void ack(int index) {
            message.ack();
        }

        @Override
        public void nack(int index, Throwable cause) {
            message.nack(cause);
        }
    }
}
