package org.eeoutbox.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.eeoutbox.internal.host.Threads;
import org.jspecify.annotations.Nullable;

/**
 * Copies nacked records to a channel's dead-letter topic, with the headers that {@code smallrye-kafka} adds. The producer can
 * block, so it has a thread of its own; neither exists before the first nack. Thread-safe.
 */
final class DeadLetters implements AutoCloseable {

    private static final int MAX_REASON = 1_000;

    /** The default of {@code buffer.memory}. */
    private static final int MAX_BYTES = 32 << 20;

    private final String topic;
    private final Map<String, Object> properties;
    private final ExecutorService executor;

    private volatile @Nullable Producer<byte[], byte[]> producer;

    DeadLetters(ReceiverSettings settings, ThreadFactory threads) {
        this.topic = settings.deadLetterTopic();
        this.properties = producerProperties(settings);
        this.executor = Executors.newSingleThreadExecutor(threads);
    }

    /** Those of the consumer that a producer shares, and then those with the prefix. */
    private static Map<String, Object> producerProperties(ReceiverSettings settings) {
        Map<String, Object> properties = new HashMap<>(settings.properties());
        properties
                .keySet()
                .removeIf(name -> ConsumerConfig.configNames().contains(name)
                        && !ProducerConfig.configNames().contains(name));
        properties.remove("interceptor.classes");
        properties.put("client.id", "kafka-dead-letter-producer-" + settings.channel());
        // A copy is larger than its record, so the topic's own limit decides.
        properties.putIfAbsent("max.request.size", Integer.toString(MAX_BYTES));
        for (String name : ProducerConfig.configNames()) {
            settings.secret(ReceiverSettings.DEAD_LETTER_PREFIX + name).ifPresent(value -> properties.put(name, value));
        }
        properties.put("acks", "all");
        properties.put("key.serializer", ByteArraySerializer.class);
        properties.put("value.serializer", ByteArraySerializer.class);
        return properties;
    }

    /** Completes when Kafka has acked the copy. */
    CompletionStage<Void> send(ConsumerRecord<byte[], byte[]> record, Throwable reason) {
        CompletableFuture<Void> acked = new CompletableFuture<>();
        try {
            executor.execute(() -> produce(record, reason, acked));
        } catch (RuntimeException closed) {
            acked.completeExceptionally(closed);
        }
        return acked;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback gets the result.
    private void produce(ConsumerRecord<byte[], byte[]> record, Throwable reason, CompletableFuture<Void> acked) {
        try {
            Producer<byte[], byte[]> open =
                    Objects.requireNonNullElseGet(producer, () -> new KafkaProducer<>(properties));
            producer = open;
            var copy = new ProducerRecord<>(topic, null, record.key(), record.value(), headers(record, reason));
            open.send(copy, (stored, failure) -> {
                if (failure == null) {
                    acked.complete(null);
                } else {
                    acked.completeExceptionally(failure);
                }
            });
        } catch (RuntimeException | LinkageError e) {
            acked.completeExceptionally(e);
            closeProducer();
        }
    }

    private static Headers headers(ConsumerRecord<?, ?> record, Throwable reason) {
        Headers headers = new RecordHeaders(record.headers().toArray());
        put(headers, "exception-class-name", reason.getClass().getName());
        put(headers, "reason", describe(reason));
        Throwable cause = reason.getCause();
        if (cause != null) {
            put(headers, "cause-class-name", cause.getClass().getName());
            put(headers, "cause", describe(cause));
        }
        put(headers, "topic", record.topic());
        put(headers, "partition", Integer.toString(record.partition()));
        put(headers, "offset", Long.toString(record.offset()));
        return headers;
    }

    private static void put(Headers headers, String name, String value) {
        headers.remove("dead-letter-" + name).add("dead-letter-" + name, value.getBytes(UTF_8));
    }

    private static String describe(Throwable failure) {
        String text = failure.getMessage() == null ? failure.toString() : failure.getMessage();
        return text.substring(0, Math.min(text.length(), MAX_REASON));
    }

    private void closeProducer() {
        Producer<byte[], byte[]> open = producer;
        producer = null;
        if (open != null) {
            open.close(Duration.ZERO);
        }
    }

    /** An unacked copy's record is not committed, and comes again. */
    @Override
    public void close() {
        executor.shutdownNow();
        Threads.await(() -> executor.awaitTermination(1, TimeUnit.SECONDS));
        closeProducer();
    }
}
