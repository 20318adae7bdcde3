package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.eeoutbox.lab.KafkaBroker;

/** What the tests of all Kafka connectors share. The build runs some of them with an old client too. */
public final class TestKafka {

    private TestKafka() {}

    /** A broker that starts whichever client the test has. */
    public static KafkaBroker.Builder broker() {
        assertThat(Admin.class.getResource("Admin.class").getPath())
                .contains(System.getProperty("kafka.client", "kafka-clients-4."));
        // The broker's JVM inherits this class path, and needs its own version of the client.
        String classPath = System.getProperty("java.class.path");
        System.setProperty("java.class.path", classPath.replace("kafka-client-old.jar", "kafka-client-current.jar"));
        return KafkaBroker.builder().config("auto.create.topics.enable", "false");
    }

    /** Reads a topic to its end. */
    public static List<ConsumerRecord<String, byte[]>> records(KafkaBroker broker, String topic) {
        Map<String, Object> config = Map.of("bootstrap.servers", broker.bootstrapServers());
        try (KafkaConsumer<String, byte[]> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<ConsumerRecord<String, byte[]>> records = new ArrayList<>();
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                consumer.poll(Duration.ofMillis(200)).forEach(records::add);
            }
            return records;
        }
    }
}
