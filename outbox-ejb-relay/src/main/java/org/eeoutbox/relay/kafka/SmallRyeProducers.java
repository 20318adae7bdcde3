package org.eeoutbox.relay.kafka;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.eeoutbox.internal.kafka.KafkaBatchSize;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.ConnectorControl;
import org.jspecify.annotations.Nullable;

/** Reaches the producer through public methods of SmallRye's connector; reflectively, as WildFly hides its classes. */
final class SmallRyeProducers implements ConnectorControl {

    private final ChannelAttributes channel;
    private final KafkaBatchSize batchSize;

    SmallRyeProducers(ChannelAttributes channel) {
        this.channel = channel;
        this.batchSize =
                new KafkaBatchSize(channel.number("batch.size"), problem -> channel.warn("batch.size", problem));
    }

    @Override
    public Map<String, String> inspect(Object connector) throws ReflectiveOperationException {
        Producer<?, ?> producer = producer(client(connector));
        return producer == null ? Map.of() : batchSize.inspect(splitRate(producer));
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

    private static double splitRate(Producer<?, ?> producer) {
        return producer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(KafkaBatchSize.SPLIT_RATE))
                .mapToDouble(metric -> (Double) metric.metricValue())
                .sum();
    }
}
