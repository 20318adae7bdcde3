package org.eeoutbox.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.lab.KafkaBroker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class NodesOverKafkaIT extends TwoNodes {
    private static KafkaBroker broker;
    private static KafkaProducer<String, byte[]> producer;

    @BeforeAll
    static void startBroker() {
        broker = KafkaBroker.builder()
                .config("auto.create.topics.enable", "false")
                .start();
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers()),
                new StringSerializer(),
                new ByteArraySerializer());
    }

    @AfterAll
    static void stopBroker() {
        producer.close();
        broker.close();
    }

    @Override
    Map<String, String> createDestination() {
        broker.createTopic(destination, 2);
        return Map.ofEntries(
                Map.entry("connector", "smallrye-kafka"),
                Map.entry("bootstrap.servers", broker.bootstrapServers()),
                Map.entry("topic", destination),
                Map.entry("group.id", destination),
                Map.entry("heartbeat.interval.ms", "200"),
                Map.entry("auto.commit.interval.ms", "200"),
                Map.entry("health-enabled", "false"),
                Map.entry("tracing-enabled", "false"));
    }

    /** The rebalance when the second node joins may repeat a record, so nothing is published before it. */
    @Override
    void awaitSubscriptions() {
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", broker.bootstrapServers()))) {
            eventually().ignoreExceptions().until(() -> membersWithPartitions(admin) == 2);
        }
        super.awaitSubscriptions();
    }

    private long membersWithPartitions(Admin admin) throws Exception {
        return admin.describeConsumerGroups(List.of(destination)).all().get().values().stream()
                .flatMap(group -> group.members().stream())
                .filter(member -> !member.assignment().topicPartitions().isEmpty())
                .count();
    }

    /** A nack stops the channel or makes a dead letter. */
    @Override
    boolean redeliversInOrder() {
        return false;
    }

    @Override
    void publish(String aggregate, Map<String, String> headers, byte[] payload) throws Exception {
        var record = new ProducerRecord<>(destination, aggregate, payload);
        headers.forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
        producer.send(record).get();
    }
}
