package org.eeoutbox.rabbitmq;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.connector.TcpProbe;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.eeoutbox.spi.broker.DestinationTemplate;

/** The relay's view of one outgoing channel. */
record RabbitChannel(RabbitEndpoint endpoint, String exchange, DestinationTemplate routingKey, Duration deliveryTimeout)
        implements BoundChannel {

    @Override
    public Publication message(OutboxEvent event, CloudEventAttributes cloudEvent) {
        return new Publication(event, cloudEvent, routingKey.resolve(event));
    }

    @Override
    public Optional<Trouble> classify(Throwable failure) {
        if (failure instanceof RabbitPublishException nack) {
            boolean onlyDestination = nack.trouble() == Trouble.DESTINATION && routingKey.isConstant();
            return Optional.of(onlyDestination ? Trouble.CHANNEL : nack.trouble());
        }
        return Optional.empty();
    }

    @Override
    public Optional<DestinationTemplate> template() {
        return Optional.of(routingKey);
    }

    @Override
    public boolean probe() {
        return TcpProbe.mayBeReachable(endpoint.hosts());
    }

    @Override
    public String system() {
        return "rabbitmq";
    }

    @Override
    public String destination(OutboxEvent event) {
        return (exchange.isEmpty() ? "" : exchange + ":") + routingKey.resolve(event);
    }

    @Override
    public String describeDestination() {
        return system() + ":" + (exchange.isEmpty() ? "" : exchange + ":") + routingKey;
    }
}
