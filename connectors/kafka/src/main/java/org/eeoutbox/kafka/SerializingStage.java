package org.eeoutbox.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.connector.SendBatch;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.internal.kafka.RegistryClient;
import org.eeoutbox.internal.kafka.RegistryUnavailableException;
import org.eeoutbox.spi.broker.SendAbortedException;

/**
 * Applies a channel's {@code value.serializer} to batches on their way to the publisher, in order and off the relay's threads.
 * Only the records before a failed one go on, so nothing overtakes it. Thread-safe.
 */
final class SerializingStage implements AutoCloseable {

    /** No record is begun later than one timeout after its batch has arrived, and the last call may take another. */
    static final Duration MAX_DELAY = RegistryClient.TIMEOUT.multipliedBy(2);

    private final RegistryClient<ValueSerializer> serializer;
    private final Consumer<SendBatch> publisher;
    private final ExecutorService thread;
    private final LongSupplier clock;

    SerializingStage(
            String channel, Supplier<ValueSerializer> factory, Consumer<SendBatch> publisher, LongSupplier nanoClock) {
        this.clock = nanoClock;
        this.publisher = publisher;
        this.serializer = new RegistryClient<>(
                channel, factory, ApplicationLoader.of(SerializingStage.class), RegistryClient.TIMEOUT);
        this.thread = Executors.newSingleThreadExecutor(task -> Threads.daemon("outbox-serializer-" + channel, task));
    }

    /** Never blocks. */
    void publish(SendBatch batch) {
        long queuedAt = clock.getAsLong();
        try {
            thread.execute(() -> serialize(batch, queuedAt));
        } catch (RejectedExecutionException e) {
            nack(batch, 0, new IOException("The Kafka connector is closed."));
        }
    }

    @SuppressWarnings("unchecked") // The binding has created the records.
    private void serialize(SendBatch batch, long queuedAt) {
        List<ProducerRecord<String, byte[]>> stored = (List<ProducerRecord<String, byte[]>>) batch.messages();
        List<ProducerRecord<String, byte[]>> serialized = new ArrayList<>(stored.size());
        try {
            for (ProducerRecord<String, byte[]> record : stored) {
                if (clock.getAsLong() - queuedAt > RegistryClient.TIMEOUT.toNanos()) {
                    break; // A slow registry is no outage. The relay sends the rest again at once.
                }
                serialized.add(serializer.call(values -> values.apply(record)));
            }
            nack(batch, serialized.size(), new SendAbortedException());
        } catch (RegistryUnavailableException e) {
            nack(batch, serialized.size(), new IOException(e.getMessage())); // The relay takes that for an outage.
        } catch (OutboxException e) {
            batch.nack(serialized.size(), e);
            nack(batch, serialized.size() + 1, new SendAbortedException());
        }
        if (!serialized.isEmpty()) {
            publisher.accept(new Prefix(batch, serialized));
        }
    }

    private static void nack(SendBatch batch, int from, Throwable cause) {
        for (int i = from; i < batch.messages().size(); i++) {
            batch.nack(i, cause);
        }
    }

    /** Batches that are still queued are nacked. */
    @Override
    public void close() {
        thread.shutdown();
        serializer.close();
    }

    /** The first records of a batch, under their own indexes. */
    private record Prefix(SendBatch whole, List<?> messages) implements SendBatch {
        @Override
        public void ack(int index) {
            whole.ack(index);
        }

        @Override
        public void nack(int index, Throwable cause) {
            whole.nack(index, cause);
        }
    }
}
