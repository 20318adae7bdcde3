package org.eeoutbox.kafka;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.eeoutbox.spi.broker.DestinationTemplate;

/** The relay's view of one channel. Records and failure classes are those of the other Kafka connectors. */
record OutboxKafkaChannel(BoundChannel common, Duration deliveryTimeout, boolean pipelines) implements BoundChannel {

    @Override
    public Object message(OutboxEvent event, CloudEventAttributes cloudEvent) {
        return common.message(event, cloudEvent);
    }

    @Override
    public Optional<Trouble> classify(Throwable failure) {
        return common.classify(failure);
    }

    @Override
    public boolean probe() {
        return common.probe();
    }

    @Override
    public Optional<DestinationTemplate> template() {
        return common.template();
    }

    @Override
    public String system() {
        return common.system();
    }

    @Override
    public String destination(OutboxEvent event) {
        return common.destination(event);
    }

    @Override
    public boolean onNack(Throwable failure) {
        common.onNack(failure);
        return false; // The connector replaces its producer itself.
    }
}
