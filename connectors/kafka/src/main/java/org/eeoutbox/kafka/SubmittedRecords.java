package org.eeoutbox.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.TimeoutException;
import org.eeoutbox.internal.connector.SendBatch;

/** The records of one message, all for one topic. Reports only the first outcome of each. Thread-safe. */
final class SubmittedRecords {

    private static final int PENDING = 0;
    private static final int ACKED = 1;
    private static final int NACKED = 2;

    private final SendBatch batch;
    private final List<ProducerRecord<String, byte[]>> records;
    private final AtomicIntegerArray outcomes;
    private final AtomicInteger pending;
    private final long startNanos = System.nanoTime();
    private volatile List<PartitionInfo> partitions = List.of();

    @SuppressWarnings("unchecked") // The binding has created them.
    SubmittedRecords(SendBatch batch) {
        this.batch = batch;
        this.records = (List<ProducerRecord<String, byte[]>>) batch.messages();
        this.outcomes = new AtomicIntegerArray(records.size());
        this.pending = new AtomicInteger(records.size());
    }

    List<ProducerRecord<String, byte[]>> records() {
        return records;
    }

    String topic() {
        return records.get(0).topic();
    }

    /** For each record, the index of the next one with the same key, or -1. */
    int[] successors() {
        int[] successors = new int[records.size()];
        Map<String, Integer> next = new HashMap<>(2 * successors.length);
        for (int i = successors.length - 1; i >= 0; i--) {
            successors[i] = Objects.requireNonNullElse(next.put(records.get(i).key(), i), -1);
        }
        return successors;
    }

    /** Notes the topic's partitions, as the producer knew them at the send. */
    void sentTo(List<PartitionInfo> known) {
        partitions = known;
    }

    /** A timeout that names the addresses of the topic's leaders, which the client's own messages omit. */
    TimeoutException timeout(String sentence) {
        return new TimeoutException(sentence + ConnectionAdvice.forAdvertised(ConnectionAdvice.leaders(partitions)));
    }

    boolean isOlderThan(long millis) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) > millis;
    }

    boolean isDone() {
        return pending.get() == 0;
    }

    boolean isNacked(int index) {
        return outcomes.get(index) == NACKED;
    }

    void ack(int index) {
        if (outcomes.compareAndSet(index, PENDING, ACKED)) {
            pending.decrementAndGet();
            batch.ack(index);
        }
    }

    void nack(int index, Throwable cause) {
        if (outcomes.compareAndSet(index, PENDING, NACKED)) {
            pending.decrementAndGet();
            batch.nack(index, cause);
        }
    }

    void nackPending(Throwable cause) {
        for (int i = 0; i < records.size(); i++) {
            nack(i, cause);
        }
    }
}
