package org.eeoutbox.bench.contenders;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.eeoutbox.bench.kit.Payloads;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Tally;

/** What arrives in a topic. Not thread-safe. */
public final class Topic implements AutoCloseable {

    public static final int PARTITIONS = 6;

    private static final long LOOK_NANOS = 5_000_000;
    private static final Duration POLL = Duration.ofSeconds(1);

    private final String name;
    private final List<TopicPartition> partitions;
    private final KafkaConsumer<byte[], byte[]> consumer;

    /** Where the present measurement began. */
    private Map<TopicPartition, Long> begin = Map.of();

    public Topic(KafkaBroker broker, String name) {
        this.name = name;
        partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(name, partition))
                .toList();
        broker.createTopic(name, PARTITIONS);
        // With the default of 64 KiB, Linux drops segments of large fetches on loopback, and TCP resends them after 200
        // ms.
        consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers(), "receive.buffer.bytes", -1),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    /** Listens for so many events from now on. */
    public Arrivals arrivals(int events) {
        return new Arrivals(consumer, partitions, events);
    }

    /** Counts from now on. */
    public void begin() {
        begin = consumer.endOffsets(partitions);
    }

    /** How many have come since it {@link #begin began}. */
    public long arrived() {
        return consumer.endOffsets(partitions).entrySet().stream()
                .mapToLong(partition -> partition.getValue() - begin.get(partition.getKey()))
                .sum();
    }

    /**
     * Waits for records and tells how fast they came, from the first that was seen to the last: how long a contender
     * takes to notice that it may go is not counted.
     *
     * @param records how many are to come
     * @throws IllegalStateException if nothing new comes for so long
     */
    public double recordsPerSecond(int records, Duration patience) {
        return recordsPerSecond(records, patience, arrived -> {});
    }

    /** The same, and runs something short when the clock starts, with the number of records that came before. */
    public double recordsPerSecond(int records, Duration patience, LongConsumer atStart) {
        long first = 0;
        long atFirst = 0;
        long last = System.nanoTime();
        long atLast = 0;
        while (atLast < records) {
            long seen = arrived();
            long now = System.nanoTime();
            if (seen > atLast) {
                if (atLast == 0) {
                    first = now;
                    atFirst = seen;
                    atStart.accept(seen);
                }
                last = now;
                atLast = seen;
            } else if (now - last > patience.toNanos()) {
                throw new IllegalStateException(name + " got " + atLast + " of " + records
                        + " records, and no more for " + patience.toSeconds() + " s.");
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return (atLast - atFirst) * 1e9 / (last - first);
    }

    /**
     * Reads so many events, whose payloads have their numbers; some may have come more than once.
     *
     * @return how many came after a later one of their aggregate
     * @throws IllegalStateException if one is missing, and nothing new comes for so long
     */
    public int outOfOrder(int events, Duration patience) {
        Tally deliveries = new Tally();
        consumer.assign(partitions);
        begin.forEach(consumer::seek);
        long last = System.nanoTime();
        while (deliveries.events() < events) {
            ConsumerRecords<byte[], byte[]> found = consumer.poll(POLL);
            for (var one : found) {
                String aggregate = new String(one.key(), StandardCharsets.UTF_8);
                int number = Payloads.number(one.value());
                deliveries.add(aggregate, Map.entry(aggregate, number), number + 1L);
            }
            if (!found.isEmpty()) {
                last = System.nanoTime();
            } else if (System.nanoTime() - last > patience.toNanos()) {
                throw new IllegalStateException(
                        name + " got copies, but only " + deliveries.events() + " of " + events + " events.");
            }
        }
        return deliveries.count(Tally.Arrival.LATE);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
