package org.eeoutbox.tests.enterprise;

import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.KafkaTopic;

/** A Kafka broker with the example's topic, and one for {@link Worklog}. */
final class OrdersTopic implements AutoCloseable {
    private final KafkaBroker kafka = KafkaBroker.builder().fast().start();

    OrdersTopic() {
        kafka.createTopic("orders", 1);
        kafka.createTopic("work", 1);
    }

    String settings() {
        return producerSettings() + "mp.messaging.incoming.orders-loopback.group.id=journal.orders\n";
    }

    String producerSettings() {
        return "mp.messaging.outgoing.orders.connector=outbox-kafka\n"
                + "mp.messaging.outgoing.orders.bootstrap.servers=" + kafka.bootstrapServers() + "\n";
    }

    String workSettings() {
        return """
                mp.messaging.incoming.work.connector=outbox-kafka
                mp.messaging.incoming.work.bootstrap.servers=%s
                mp.messaging.incoming.work.group.id=work
                outbox.consumer.work.concurrency=4
                outbox.relay.stop-grace=1min
                """.formatted(kafka.bootstrapServers());
    }

    void sendWork(String key, int count) throws InterruptedException, ExecutionException {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka.bootstrapServers(), "linger.ms", "0"),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>("work", key, key + i)).get();
            }
        }
    }

    long committedWork() throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
            return admin.listConsumerGroupOffsets("work")
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(new TopicPartition("work", 0))
                    .offset();
        }
    }

    /** Reads the topic until it has seen these changes, and returns all that it has read. */
    List<String> awaitChanges(String... expected) {
        List<String> changes = new ArrayList<>();
        try (KafkaTopic topic = kafka.topic("orders")) {
            await().atMost(EarServer.TIMEOUT).pollInSameThread().until(() -> {
                topic.poll()
                        .forEach(record ->
                                changes.add(KafkaTopic.text(record).replaceAll(".*\"change\":\"(\\w+).*", "$1")));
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
