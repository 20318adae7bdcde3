package org.eeoutbox.internal.kafka;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lowers a {@code batch.size} that exceeds the topic's limit. kafka-clients 3.9 splits a rejected batch into batches of
 * that same size, for ever. Not thread-safe.
 */
public final class KafkaBatchSize {

    /** The producer's metric that {@link #inspect} takes. */
    public static final String SPLIT_RATE = "batch-split-rate";

    private static final long DEFAULT_BYTES = 16_384;
    private static final long MIN_BYTES = 1_024;
    private static final double MAX_SPLITS_PER_SECOND = 1;

    private final Consumer<String> warnings;
    private long bytes;

    /**
     * Starts with the configured size.
     *
     * @param configured empty for the client's default
     * @param warnings takes texts that continue "{@code 'batch.size' is }"
     */
    public KafkaBatchSize(Optional<Long> configured, Consumer<String> warnings) {
        this.bytes = configured.orElse(DEFAULT_BYTES);
        this.warnings = warnings;
    }

    /**
     * Decides whether the producer has to be replaced.
     *
     * @param splitsPerSecond the value of {@link #SPLIT_RATE}
     * @return the properties to override in a new producer; empty to keep this one
     */
    public Map<String, String> inspect(double splitsPerSecond) {
        if (bytes > MIN_BYTES && splitsPerSecond > MAX_SPLITS_PER_SECOND) {
            bytes = Math.min(bytes / 2, DEFAULT_BYTES);
            warnings.accept("too large: Kafka keeps rejecting batches, so the relay continues with " + bytes
                    + "; set it below the topic's 'max.message.bytes'.");
            return Map.of("batch.size", Long.toString(bytes));
        }
        return Map.of();
    }
}
