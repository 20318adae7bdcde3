package org.eeoutbox.brokers;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/** Reads partitions from their beginning. */
final class KafkaReader implements MessageReader {

    private final KafkaConsumer<String, byte[]> consumer;

    KafkaReader(String bootstrapServers, List<TopicPartition> partitions) {
        consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", bootstrapServers,
                        "auto.offset.reset", "earliest",
                        "fetch.max.wait.ms", "50",
                        "reconnect.backoff.max.ms", "500"),
                new StringDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(partitions);
    }

    @Override
    public boolean poll(Consumer<Received> sink) {
        try {
            var records = consumer.poll(Duration.ofMillis(100));
            for (ConsumerRecord<String, byte[]> record : records) {
                sink.accept(new Received(
                        record.topic(),
                        record.key(),
                        header(record, "ce_id"),
                        header(record, "ce_sequence"),
                        Received.text(record.value()),
                        record.partition() + "@" + record.offset()));
            }
            return records.isEmpty() && isAtEnd();
        } catch (KafkaException unavailable) {
            return false;
        }
    }

    private boolean isAtEnd() {
        return consumer.endOffsets(consumer.assignment(), Duration.ofSeconds(5)).entrySet().stream()
                .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
    }

    private static @Nullable String header(ConsumerRecord<String, byte[]> record, String name) {
        Header header = record.headers().lastHeader(name);
        return header == null ? null : Received.text(header.value());
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
    }
}
