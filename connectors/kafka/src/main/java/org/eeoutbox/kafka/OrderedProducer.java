package org.eeoutbox.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.spi.broker.SendAbortedException;

/**
 * One {@code KafkaProducer} that never sends a record after an earlier one of the same key and submission has failed.
 * Idempotence alone does not give that: the client skips a failed batch and carries on. Confined to the creating thread,
 * apart from the client's callbacks.
 *
 * <ul>
 *   <li>A key's records in a submission share a partition, even if the topic grows meanwhile.
 *   <li>With one request in flight, the client drains only a partition's first batch, and then mutes the partition until
 *       the response. Retried and split batches return to the front of the queue.
 *   <li>The network thread runs a failed batch's callbacks before it drains again, so a forced close in the callback stops
 *       every successor. Expiry comes after the drain of the same round, but that drain took at most the expired batch
 *       itself or one ahead of it.
 *   <li>The successors of a record that {@code send} itself rejects never reach the client.
 * </ul>
 *
 * <p>Closing the producer also fails the other events in flight. The relay sends them again, so they may arrive twice.
 */
final class OrderedProducer {

    private final Thread owner = Thread.currentThread();
    private final StringSerializer keys = new StringSerializer();
    private final Producer<String, byte[]> client;
    private final String servers;
    private final String loginAdvice;
    private volatile boolean stopped;

    /** Confined to the network thread, which cannot rely on a close that the owner has only begun. */
    private boolean closedInCallback;

    OrderedProducer(ProducerSettings settings) {
        Map<String, Object> properties = settings.properties();
        loginAdvice = settings.loginAdvice();
        keys.configure(properties, true);
        servers = String.valueOf(properties.get("bootstrap.servers"));
        client = new KafkaProducer<>(properties);
    }

    Producer<?, ?> client() {
        return client;
    }

    /** Whether this producer has to be closed and replaced. */
    boolean isStopped() {
        return stopped;
    }

    /**
     * Hands the records to the client, which can block for {@code max.block.ms}.
     *
     * @throws KafkaException if the topic's metadata is unavailable; nothing was sent
     */
    void send(SubmittedRecords submission) {
        List<PartitionInfo> partitions = partitionsOf(submission.topic());
        submission.sentTo(partitions);
        int[] successors = submission.successors();
        Integer[] pinned = new Integer[successors.length];
        for (int i = 0; i < successors.length; i++) {
            ProducerRecord<String, byte[]> record = submission.records().get(i);
            int next = successors[i];
            if (next >= 0) {
                if (pinned[i] == null) {
                    pinned[i] = defaultPartition(record, partitions.size());
                }
                pinned[next] = pinned[i];
            }
            if (stopped) {
                submission.nack(i, new SendAbortedException());
            } else if (!submission.isNacked(i)) {
                append(submission, i, pinned[i] == null ? record : withPartition(record, pinned[i]), next >= 0);
            }
            if (next >= 0 && submission.isNacked(i)) {
                submission.nack(next, new SendAbortedException());
            }
        }
    }

    private List<PartitionInfo> partitionsOf(String topic) {
        try {
            return client.partitionsFor(topic);
        } catch (AuthenticationException e) {
            stopped = true; // After a failed first login the client never sends (KAFKA-20237).
            throw loginAdvice.isEmpty() ? e : new AuthenticationException("The login failed." + loginAdvice, e);
        } catch (KafkaException e) {
            if (stopped) {
                throw new SendAbortedException();
            }
            // By name, since kafka-clients 3.9 lacks it. The client has then given up for good (KIP-909).
            if (e.getClass().getSimpleName().equals("BootstrapResolutionException")) {
                stopped = true;
                throw new BrokerUnreachableException(servers, loginAdvice);
            }
            throw explain(e);
        }
    }

    /** The client blames the topic for each such timeout. If the topic is missing, the broker's response is the cause. */
    private KafkaException explain(KafkaException failure) {
        return failure instanceof TimeoutException && failure.getCause() == null
                ? new BrokerUnreachableException(servers, loginAdvice)
                : failure;
    }

    private int defaultPartition(ProducerRecord<String, byte[]> record, int partitions) {
        return Utils.toPositive(Utils.murmur2(keys.serialize(record.topic(), record.key()))) % partitions;
    }

    private static ProducerRecord<String, byte[]> withPartition(ProducerRecord<String, byte[]> record, int partition) {
        return new ProducerRecord<>(
                record.topic(), partition, record.timestamp(), record.key(), record.value(), record.headers());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback gets the outcome.
    private void append(
            SubmittedRecords submission, int index, ProducerRecord<String, byte[]> record, boolean hasSuccessor) {
        try {
            spanOf(record)
                    .run(() -> client.send(record, (metadata, failure) -> {
                        if (failure == null) {
                            submission.ack(index);
                        } else if (Thread.currentThread().equals(owner)) {
                            rejected(submission, index, failure);
                        } else {
                            failed(submission, index, failure, hasSuccessor);
                        }
                    }));
        } catch (RuntimeException e) {
            if (stopped) {
                submission.nack(index, new SendAbortedException());
            } else if (isGeneric(e)) {
                stopped = true;
                submission.nack(index, new IOException("The Kafka producer has failed: " + e.getCause(), e));
            } else {
                submission.nack(index, e);
            }
        }
    }

    /** A Java agent replaces the record's {@code traceparent} by a child of the current span, so that has to be the record's own. */
    private static ParentSpan spanOf(ProducerRecord<String, byte[]> record) {
        return ParentSpan.read(name -> {
            Header header = record.headers().lastHeader(name);
            return header == null || header.value() == null ? null : new String(header.value(), UTF_8);
        });
    }

    private static void rejected(SubmittedRecords submission, int index, Exception failure) {
        submission.nack(index, failure);
        if (failure instanceof TimeoutException) {
            // The buffer is full or the topic is gone, so each further record would block as long.
            for (int i = index + 1; i < submission.records().size(); i++) {
                submission.nack(i, failure);
            }
        }
    }

    /**
     * A retriable failure stops the producer even without a successor. If the retries have run out, the batch keeps its
     * sequence numbers, and the broker would reject the partition's next batch as out of order. Expiry may be the only sign
     * of a broken client, and kafka-clients 3.9 reuses the buffer of an expired batch that it has yet to write to the socket.
     */
    private void failed(SubmittedRecords submission, int index, Exception failure, boolean hasSuccessor) {
        boolean aborted = isGeneric(failure) && (stopped || submission.records().size() > 1);
        try {
            if ((hasSuccessor || failure instanceof RetriableException) && !closedInCallback) {
                closedInCallback = true;
                close();
            }
        } finally {
            submission.nack(index, aborted ? new SendAbortedException() : withLeaders(submission, failure));
        }
    }

    /** A timeout with a cause stays as it is, because the relay classifies it by that cause. */
    private static Exception withLeaders(SubmittedRecords submission, Exception failure) {
        if (failure.getClass() != TimeoutException.class || failure.getCause() != null) {
            return failure;
        }
        String message = String.valueOf(failure.getMessage());
        return submission.timeout(message.endsWith(".") ? message : message + ".");
    }

    /** The client uses the base class for a forced close, a fatal state, and the neighbours of an invalid record. */
    private static boolean isGeneric(Exception failure) {
        return failure.getClass() == KafkaException.class;
    }

    /** Aborts all pending sends. Outside a callback, it waits for the network thread to end. */
    void close() {
        stopped = true;
        client.close(Duration.ZERO);
    }
}
