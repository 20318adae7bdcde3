package org.eeoutbox.bench.contenders;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.eeoutbox.bench.kit.Payloads;

/** A consumer that notes when each numbered event came first. */
public final class Arrivals {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final long[] micros;
    private final Thread thread = new Thread(this::read, "arrivals");
    private volatile boolean written;
    private volatile int missing;

    /** Listens from now on. */
    Arrivals(KafkaConsumer<byte[], byte[]> consumer, List<TopicPartition> partitions, int events) {
        this.consumer = consumer;
        micros = new long[events];
        missing = events;
        consumer.assign(partitions);
        consumer.seekToEnd(partitions);
        partitions.forEach(consumer::position);
        thread.start();
    }

    private void read() {
        long last = System.nanoTime();
        while (missing > 0 && !(written && System.nanoTime() - last > PATIENCE.toNanos())) {
            for (ConsumerRecord<byte[], byte[]> found : consumer.poll(POLL)) {
                last = System.nanoTime();
                int number = Payloads.number(found.value());
                // A restarted Debezium may repeat the last events of an earlier, longer round.
                if (number < micros.length && micros[number] == 0) {
                    micros[number] = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
                    missing--;
                }
            }
        }
    }

    /** Gives the consumer back, also when events are missing. */
    void end() throws InterruptedException {
        missing = 0;
        thread.join();
    }

    /**
     * Waits for what is still under way.
     *
     * @param committed what {@link Writing#write} told
     * @throws IllegalStateException if an event does not come
     */
    public Journeys since(String committed) throws InterruptedException {
        written = true;
        thread.join();
        if (missing > 0) {
            throw new IllegalStateException(missing + " of " + micros.length + " events did not arrive.");
        }
        return new Journeys(committed.lines().mapToLong(Long::parseLong).toArray(), micros);
    }
}
