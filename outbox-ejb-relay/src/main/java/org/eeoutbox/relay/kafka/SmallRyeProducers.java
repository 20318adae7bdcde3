package org.eeoutbox.relay.kafka;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.ConnectorControl;
import org.jspecify.annotations.Nullable;

/** Reaches the producer through public methods of SmallRye's connector; reflectively, as WildFly hides its classes. */
final class SmallRyeProducers implements ConnectorControl {

    private static final long DEFAULT_BATCH_BYTES = 16_384;
    private static final long MIN_BATCH_BYTES = 1_024;
    private static final double MAX_SPLITS_PER_SECOND = 1;

    private final ChannelAttributes channel;
    private long batchBytes;

    SmallRyeProducers(ChannelAttributes channel) {
        this.channel = channel;
        this.batchBytes = channel.number("batch.size").orElse(DEFAULT_BATCH_BYTES);
    }

    /** kafka-clients 3.9 splits a rejected batch into batches of {@code batch.size}, so above the limit it never ends. */
    @Override
    public Map<String, String> inspect(Object connector) throws ReflectiveOperationException {
        Producer<?, ?> producer = producer(client(connector));
        if (producer == null || batchBytes <= MIN_BATCH_BYTES || !keepsSplitting(producer)) {
            return Map.of();
        }
        batchBytes = Math.min(batchBytes / 2, DEFAULT_BATCH_BYTES);
        channel.warn(
                "batch.size",
                "too large: Kafka keeps rejecting batches, so the relay continues with " + batchBytes
                        + "; set it below the topic's 'max.message.bytes'.");
        return Map.of("batch.size", Long.toString(batchBytes));
    }

    private static boolean keepsSplitting(Producer<?, ?> producer) {
        return producer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("batch-split-rate"))
                .anyMatch(metric -> (Double) metric.metricValue() > MAX_SPLITS_PER_SECOND);
    }

    @Override
    public void close(Object connector) throws ReflectiveOperationException {
        Object client = client(connector);
        Producer<?, ?> producer = producer(client);
        if (producer != null) {
            producer.close(Duration.ZERO);
        }
        client.getClass().getMethod("close").invoke(client);
    }

    private Object client(Object connector) throws ReflectiveOperationException {
        return connector.getClass().getMethod("getProducer", String.class).invoke(connector, channel.channel());
    }

    private static @Nullable Producer<?, ?> producer(Object client) throws ReflectiveOperationException {
        return (Producer<?, ?>) client.getClass().getMethod("unwrap").invoke(client);
    }
}
