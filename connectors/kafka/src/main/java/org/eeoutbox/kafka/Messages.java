package org.eeoutbox.kafka;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eeoutbox.internal.log.LogLimiter;
import org.jspecify.annotations.Nullable;

/** Turns polled records into queued messages, and applies the channel's {@code failure-strategy} to their nacks. */
final class Messages implements AutoCloseable {

    private final ReceiverSettings settings;
    private final RecordQueue queue;
    private final ReceiverState state;
    private final RecordDecoder decoder;
    private final DeadLetters deadLetters;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    Messages(ReceiverSettings settings, RecordQueue queue, ReceiverState state, ThreadFactory threads) {
        this.state = state;
        this.settings = settings;
        this.queue = queue;
        this.decoder = new RecordDecoder(settings);
        this.deadLetters = new DeadLetters(settings, threads);
    }

    /**
     * Call it on the polling thread. Returns false for a record that cannot be deserialized and has to be polled again. It is
     * never nacked, since it has had no attempts and the cause may be an outage.
     */
    boolean accept(ConsumerRecord<byte[], byte[]> record, Partition partition, long bytes) {
        ConsumerRecord<?, ?> decoded;
        try {
            decoded = decoder.decode(record);
        } catch (RuntimeException e) {
            KafkaLog.UNREADABLE.limited(limiter, "", e, settings.channel(), record.offset(), partition.id());
            state.blocked(partition.id(), record.offset(), "cannot be deserialized");
            return false;
        }
        queue.add(new ReceivedRecord(decoded, new Outcome(record, partition, bytes)));
        return true;
    }

    /** Frees the records of revoked assignments. */
    void purge() {
        queue.purge();
    }

    /** The ways in which one record can end. Thread-safe. */
    final class Outcome {

        private final ConsumerRecord<byte[], byte[]> record;
        private final Partition partition;
        private final Partition.Pending pending;

        private Outcome(ConsumerRecord<byte[], byte[]> record, Partition partition, long bytes) {
            this.record = record;
            this.partition = partition;
            this.pending = partition.add(record.offset(), record.leaderEpoch(), bytes);
        }

        Partition partition() {
            return partition;
        }

        byte[] rawKey() {
            return record.key();
        }

        void ack() {
            partition.ack(pending);
        }

        CompletionStage<Void> nack(Throwable reason) {
            switch (settings.failureStrategy()) {
                case FAIL -> reread("it was nacked", null);
                case IGNORE -> ack();
                case DEAD_LETTER_QUEUE -> {
                    return deadLetter(reason);
                }
            }
            return CompletableFuture.completedFuture(null);
        }

        /** The copy counts as a running call, so that a rebalance or a stop waits for its ack. */
        private CompletionStage<Void> deadLetter(Throwable reason) {
            if (!partition.assignment().begin()) {
                return CompletableFuture.completedFuture(null);
            }
            return deadLetters.send(record, reason).handle((sent, failure) -> {
                if (failure == null) {
                    ack();
                } else {
                    reportBlocked("cannot be sent to the dead-letter topic");
                    reread("it could not be sent to '" + settings.deadLetterTopic() + "'", failure);
                }
                partition.assignment().end();
                return null;
            });
        }

        void reportBlocked(String why) {
            state.blocked(partition.id(), record.offset(), why);
        }

        /** Revoking keeps the partition's later records from overtaking this one. */
        void reread(String why, @Nullable Throwable cause) {
            partition.assignment().revoke();
            KafkaLog.REREADING.limited(limiter, why, cause, settings.channel(), record.offset(), partition.id(), why);
        }
    }

    @Override
    public void close() {
        decoder.close();
        deadLetters.close();
    }
}
