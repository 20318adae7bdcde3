package org.eeoutbox.tests.enterprise;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.eeoutbox.lab.KafkaBroker;

/** A Kafka broker with the example's topic. */
final class OrdersTopic implements AutoCloseable {
    private final KafkaBroker kafka = KafkaBroker.builder().fast().start();

    OrdersTopic() {
        kafka.createTopic("orders", 1);
    }

    String settings() {
        return "mp.messaging.outgoing.orders.connector=outbox-kafka\n"
                + "mp.messaging.outgoing.orders.bootstrap.servers=" + kafka.bootstrapServers() + "\n";
    }

    /** Reads the topic until it has seen these changes, and returns all that it has read. */
    List<String> awaitChanges(String... expected) {
        List<String> changes = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", kafka.bootstrapServers(), "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            await().atMost(EarServer.TIMEOUT).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record -> changes.add(record.value().replaceAll(".*\"change\":\"(\\w+).*", "$1")));
                return changes.containsAll(List.of(expected));
            });
        }
        return changes;
    }

    @Override
    public void close() {
        kafka.close();
    }
}
