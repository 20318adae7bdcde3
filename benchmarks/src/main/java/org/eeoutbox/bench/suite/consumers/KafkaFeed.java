package org.eeoutbox.bench.suite.consumers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.f4b6a3.uuid.UuidCreator;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.bench.contenders.Database;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.kit.Payloads;
import org.eeoutbox.lab.KafkaBroker;
import org.jspecify.annotations.NullMarked;

/**
 * Fills a topic with records like the relay's. Each backlog is one Kafka transaction, so a {@code read_committed}
 * consumer sees all of it at once, and no producer runs during the measurement.
 */
@NullMarked
final class KafkaFeed implements Feed {

    private final Producer<String, String> producer;
    private final String topic;
    private final Database database;
    private final Map<String, Long> sequences = new HashMap<>();

    KafkaFeed(Producer<String, String> producer, String topic, Database database) {
        this.producer = producer;
        this.topic = topic;
        this.database = database;
    }

    /** A producer for any number of feeds, one backlog at a time. The caller closes it. */
    static Producer<String, String> producer(KafkaBroker broker) {
        Producer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers", broker.bootstrapServers(),
                        "transactional.id", "bench",
                        "transaction.timeout.ms", "600000",
                        "batch.size", "131072"),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    /** Creates the topic of an incoming channel, and returns the channel's configuration. */
    static Map<String, String> channel(Lab lab, String name, String topic, String connector) {
        lab.kafka().createTopic(topic, Topic.PARTITIONS);
        String prefix = "mp.messaging.incoming." + name + ".";
        Map<String, String> configuration = new HashMap<>();
        configuration.put(prefix + "connector", connector);
        configuration.put(prefix + "bootstrap.servers", lab.bootstrapServers());
        configuration.put(prefix + "topic", topic);
        configuration.put(prefix + "group.id", topic);
        configuration.put(prefix + "isolation.level", "read_committed");
        if (connector.equals("smallrye-kafka")) {
            // Kafka's default, which is faster than the one that the outbox gives this connector.
            configuration.put(prefix + "max.poll.records", "500");
        }
        return configuration;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // A failed send fails the commit.
    public void prepare(Work work) throws SQLException {
        producer.beginTransaction();
        for (int i = 0; i < work.events(); i++) {
            producer.send(next("order-" + (i % work.aggregates()), i / work.aggregates() + 1));
        }
        producer.flush();
        database.settle();
    }

    private ProducerRecord<String, String> next(String aggregate, int change) {
        long sequence = sequences.merge(aggregate, 1L, Long::sum);
        ProducerRecord<String, String> event = new ProducerRecord<>(topic, aggregate, Payloads.json(aggregate, change));
        Map.ofEntries(
                        Map.entry("content-type", "application/json"),
                        Map.entry("ce_specversion", "1.0"),
                        Map.entry("ce_id", UuidCreator.getTimeOrderedEpoch().toString()),
                        Map.entry("ce_source", "/bench"),
                        Map.entry("ce_type", "order.placed"),
                        Map.entry("ce_time", Instant.now().toString()),
                        Map.entry("ce_subject", aggregate),
                        Map.entry("ce_partitionkey", aggregate),
                        Map.entry("ce_aggregatetype", "order"),
                        Map.entry("ce_schemaversion", "1"),
                        Map.entry("ce_sequence", Long.toString(sequence)),
                        Map.entry("ce_previoussequence", Long.toString(sequence - 1)))
                .forEach((name, value) -> event.headers().add(name, value.getBytes(UTF_8)));
        return event;
    }

    @Override
    public void release() {
        producer.commitTransaction();
    }
}
