package org.eeoutbox.rabbitmq;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.DestinationTemplate;
import org.eeoutbox.spi.broker.KnownAttributes;

/** Validates the outgoing channels of {@link RabbitConnector}. */
public final class RabbitBinding implements BrokerBinding {

    private static final String ROUTING_KEY = "routing-key";

    /** For the service loader. */
    public RabbitBinding() {}

    @Override
    public String name() {
        return "RabbitMQ";
    }

    @Override
    public boolean supports(String connector) {
        return RabbitConnector.NAME.equals(connector);
    }

    @Override
    public Optional<KnownAttributes> knownAttributes(String connector, Map<String, String> configured) {
        Set<String> names = Set.copyOf(RabbitAttributes.KNOWN);
        return Optional.of(new KnownAttributes(names, names, true));
    }

    @Override
    public BoundChannel bind(ChannelAttributes channel) {
        RabbitAttributes attributes = new RabbitAttributes(channel.channel(), channel::value);
        String exchange = Topology.Exchange.of(attributes).name();
        attributes.check("exchange.name", !exchange.contains("{"), "a fixed name; put the template into 'routing-key'");
        String attribute = Stream.of(DestinationTemplate.ATTRIBUTE, ROUTING_KEY, "default-routing-key")
                .filter(each -> channel.value(each).isPresent())
                .findFirst()
                .orElse(ROUTING_KEY);
        DestinationTemplate routingKey = channel.value(attribute).isEmpty() && !exchange.isEmpty()
                ? DestinationTemplate.parse("{aggregateType}")
                : DestinationTemplate.of(channel, attribute, channel.channel());
        attributes.check(attribute, RabbitAttributes.isShort(routingKey.fixedText()), "at most 255 bytes long");
        return new RabbitChannel(
                RabbitEndpoint.of(attributes),
                exchange,
                routingKey,
                attributes.confirmTimeout().plus(RabbitPublisher.TIMEOUT_CHECK));
    }
}
