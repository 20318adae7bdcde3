package org.eeoutbox.tests.consumer;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** The outbox's corrections reach the server's own Kafka connector. Each channel's name is also its topic and its group. */
@NullMarked
@ArquillianTest
class ServerKafkaIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String INCOMING = "mp.messaging.incoming.";

    @Inject
    Calls calls;

    @Inject
    Readings readings;

    @Deployment
    static WebArchive war() {
        TestWar war = new TestWar()
                .outbox()
                .classes(Calls.class, Readings.class, Readings.Reading.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.consumer.rebalanced.concurrency", "8")
                .config(INCOMING + "committed.enable.auto.commit", "true");
        for (String channel : List.of("committed", "rebalanced")) {
            String prefix = INCOMING + channel + ".";
            war.config(
                            prefix + "connector",
                            requireNonNull(Server.current().kafkaChannel().get("connector")))
                    .config(prefix + "bootstrap.servers", "${kafka.bootstrap.servers}")
                    .config(prefix + "group.id", channel);
        }
        return war.build();
    }

    @Test
    void aRecordOfAnAbortedTransactionHasNoEffect() throws Exception {
        try (var producer = producer(Map.of("transactional.id", "aborted"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record("committed", 0, 1)).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(record("committed", 0, 2)).get();
            producer.commitTransaction();
        }

        calls.expect("committed-0", "2");
    }

    /** The server begins each partition's first event, and then loses some partitions to another member. */
    @Test
    @EnabledIf("hasSmallRye")
    void aFormerOwnerFinishesOnlyItsRunningCalls() throws Exception {
        List<TopicPartition> partitions;
        try (var producer = producer(Map.of())) {
            partitions = producer.partitionsFor("rebalanced").stream()
                    .map(each -> new TopicPartition(each.topic(), each.partition()))
                    .toList();
            for (int number = 1; number <= 3; number++) {
                for (TopicPartition partition : partitions) {
                    producer.send(record("rebalanced", partition.partition(), number))
                            .get();
                }
            }
        }
        partitions.forEach(partition -> calls.expect(partition, "1"));

        try (var other = new KafkaConsumer<>(
                properties(Map.of("group.id", "rebalanced", "enable.auto.commit", "false")),
                new StringDeserializer(),
                new StringDeserializer())) {
            other.subscribe(List.of("rebalanced"));
            await().pollInSameThread().atMost(TIMEOUT).until(() -> {
                other.poll(Duration.ofMillis(100));
                return !other.assignment().isEmpty();
            });
            readings.release();

            await().pollInSameThread()
                    .atMost(TIMEOUT)
                    .until(() -> partitions.stream()
                            .allMatch(each -> other.assignment().contains(each)
                                    || calls.of(each).contains("3")));
            assertThat(other.assignment())
                    .allSatisfy(moved -> assertThat(calls.of(moved)).containsExactly("1"));
        } finally {
            readings.release();
        }
    }

    /** The client decides. JUnit asks again inside the server, where the class Server is absent. */
    static boolean hasSmallRye() {
        return ServerKafkaIT.class.getResource("/org/eeoutbox/tests/Server.class") == null
                || "smallrye-kafka".equals(Server.current().kafkaChannel().get("connector"));
    }

    private static ProducerRecord<String, String> record(String topic, int partition, int number) {
        String meter = new TopicPartition(topic, partition).toString();
        return new ProducerRecord<>(
                topic, partition, meter, "{\"meter\":\"%s\",\"number\":%d}".formatted(meter, number));
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> more) {
        return new KafkaProducer<>(properties(more), new StringSerializer(), new StringSerializer());
    }

    private static Map<String, Object> properties(Map<String, Object> more) {
        Map<String, Object> properties = new HashMap<>(more);
        properties.put("bootstrap.servers", System.getProperty("kafka.bootstrap.servers"));
        return properties;
    }
}
