package org.eeoutbox.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.NullMarked;

/**
 * Reads Kafka topics from their first record. Needs only kafka-clients 3.9 or later, so a test's WAR may contain it. Not
 * thread-safe.
 */
@NullMarked
public final class KafkaTopic implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(100);

    private final KafkaConsumer<String, byte[]> consumer;
    private final List<ConsumerRecord<String, byte[]>> records = new ArrayList<>();

    /** Reads from the broker in the system property {@code kafka.bootstrap.servers}. */
    public KafkaTopic(String name) {
        this(System.getProperty("kafka.bootstrap.servers"), List.of(name));
    }

    /** Waits until the topics exist, and reads the partitions that they have then. */
    public KafkaTopic(String bootstrapServers, List<String> names) {
        consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", bootstrapServers,
                        "auto.offset.reset", "earliest",
                        "fetch.max.wait.ms", "50",
                        "reconnect.backoff.max.ms", "500"),
                new StringDeserializer(),
                new ByteArrayDeserializer());
        repeat(
                () -> LockSupport.parkNanos(POLL.toNanos()),
                () -> names.stream()
                        .noneMatch(name -> consumer.partitionsFor(name).isEmpty()),
                "the topics " + names);
        consumer.assign(names.stream()
                .flatMap(name -> consumer.partitionsFor(name).stream())
                .map(info -> new TopicPartition(info.topic(), info.partition()))
                .toList());
    }

    /** Returns the next records, or none after a short wait. They are not kept in {@link #records()}. */
    public ConsumerRecords<String, byte[]> poll() {
        return consumer.poll(POLL);
    }

    /** Whether every record that the broker has now was read. */
    public boolean isAtEnd() {
        return isAt(consumer.endOffsets(consumer.assignment(), Duration.ofSeconds(5)));
    }

    /** Reads up to the present end, and returns all records. */
    public List<ConsumerRecord<String, byte[]>> readAll() {
        Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
        repeat(this::read, () -> isAt(ends), "the end of the topic");
        return records;
    }

    /** Reads until a record matches, and returns the first that does. */
    public ConsumerRecord<String, byte[]> await(Predicate<ConsumerRecord<String, byte[]>> wanted) {
        return await(1, wanted).get(0);
    }

    /** Reads until at least so many records match, and returns all that do. */
    public List<ConsumerRecord<String, byte[]>> await(int count, Predicate<ConsumerRecord<String, byte[]>> wanted) {
        repeat(
                this::read,
                () -> records.stream().filter(wanted).limit(count).count() == count,
                count + " matching records");
        return records.stream().filter(wanted).toList();
    }

    /** The records read so far. */
    public List<ConsumerRecord<String, byte[]>> records() {
        return records;
    }

    /** The records read so far that have this key. */
    public List<ConsumerRecord<String, byte[]>> recordsOf(String key) {
        return records.stream().filter(record -> key.equals(record.key())).toList();
    }

    /** A record's headers, decoded as UTF-8. Of a repeated header, the last value counts. */
    public static Map<String, String> headers(ConsumerRecord<?, ?> record) {
        Map<String, String> headers = new TreeMap<>();
        record.headers().forEach(header -> headers.put(header.key(), new String(header.value(), UTF_8)));
        return headers;
    }

    /** A record's value, decoded as UTF-8. */
    public static String text(ConsumerRecord<String, byte[]> record) {
        return new String(record.value(), UTF_8);
    }

    @Override
    @SuppressWarnings("deprecation") // kafka-clients 3.9 lacks the replacement.
    public void close() {
        consumer.close(Duration.ofSeconds(1));
    }

    private void read() {
        poll().forEach(records::add);
    }

    private boolean isAt(Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
    }

    private void repeat(Runnable step, BooleanSupplier done, String goal) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!done.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("Timed out waiting for " + goal + "; read " + records.size() + " records");
            }
            step.run();
        }
    }
}
