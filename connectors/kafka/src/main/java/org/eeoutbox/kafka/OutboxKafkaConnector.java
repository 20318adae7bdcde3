package org.eeoutbox.kafka;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eclipse.microprofile.reactive.messaging.spi.OutgoingConnectorFactory;
import org.eclipse.microprofile.reactive.streams.operators.ReactiveStreams;
import org.eclipse.microprofile.reactive.streams.operators.SubscriberBuilder;
import org.eeoutbox.spi.broker.SendBatch;

/** Publishes the outbox's events with a {@code KafkaProducer} per channel. Wiring needs no broker. Thread-safe. */
@ApplicationScoped
@Connector(OutboxKafkaConnector.NAME)
public class OutboxKafkaConnector implements OutgoingConnectorFactory {

    static final String NAME = "outbox-kafka";

    private final List<KafkaPublisher> publishers = new CopyOnWriteArrayList<>();

    /** For the container. */
    public OutboxKafkaConnector() {}

    /** Demand is unbounded, because the relay limits its sends in flight. */
    @Override
    public SubscriberBuilder<? extends Message<?>, Void> getSubscriberBuilder(Config config) {
        KafkaPublisher publisher = new KafkaPublisher(ProducerSettings.of(config));
        publishers.add(publisher);
        return ReactiveStreams.<Message<?>>builder().forEach(message -> publish(publisher, message));
    }

    private static void publish(KafkaPublisher publisher, Message<?> message) {
        if (message.getPayload() instanceof SendBatch batch) {
            publisher.publish(batch);
            message.ack();
        } else if (message.getPayload() instanceof ProducerRecord) {
            publisher.publish(new Single(message));
        } else {
            message.nack(new IllegalArgumentException(NAME
                    + " publishes only the outbox's events. Fire an @Outboxed event instead of using an emitter."));
        }
    }

    @PreDestroy
    void close() {
        publishers.forEach(KafkaPublisher::close);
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
