package org.eeoutbox.relay.kafka;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Producer;

/**
 * Lowers a {@code batch.size} that exceeds the topic's limit. kafka-clients 3.9 splits a rejected batch into batches of
 * that same size, for ever. Not thread-safe, and not for use by applications.
 */
public final class BatchSize {

    private static final long DEFAULT_BYTES = 16_384;
    private static final long MIN_BYTES = 1_024;
    private static final double MAX_SPLITS_PER_SECOND = 1;

    private final Consumer<String> warnings;
    private long bytes;

    /** Starts with the configured size. A warning continues "{@code 'batch.size' is }". */
    public BatchSize(Optional<Long> configured, Consumer<String> warnings) {
        this.bytes = configured.orElse(DEFAULT_BYTES);
        this.warnings = warnings;
    }

    /** Returns the properties to override in a new producer; empty to keep this one. */
    public Map<String, String> inspect(Producer<?, ?> producer) {
        if (bytes <= MIN_BYTES || !keepsSplitting(producer)) {
            return Map.of();
        }
        bytes = Math.min(bytes / 2, DEFAULT_BYTES);
        warnings.accept("too large: Kafka keeps rejecting batches, so the relay continues with " + bytes
                + "; set it below the topic's 'max.message.bytes'.");
        return Map.of("batch.size", Long.toString(bytes));
    }

    private static boolean keepsSplitting(Producer<?, ?> producer) {
        return producer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("batch-split-rate"))
                .anyMatch(metric -> (Double) metric.metricValue() > MAX_SPLITS_PER_SECOND);
    }
}
