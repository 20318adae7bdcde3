package org.eeoutbox.jms;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.internal.connector.AggregateGate;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.ConsumerBinding;
import org.eeoutbox.spi.broker.DestinationTemplate;
import org.eeoutbox.spi.broker.KnownAttributes;

/** Validates and configures the channels of {@link JmsConnector}. Stateless. */
public final class JmsBinding implements BrokerBinding, ConsumerBinding {

    /** All share one transaction, which must end within its timeout even if they belong to one aggregate. */
    private static final String CONCURRENT_UNACKED = "1000";

    private static final List<String> INHERITED = List.of(
            "initial-context-factory",
            "provider-url",
            "connection-factory",
            "username",
            "password",
            "destination-type");

    /** For the service loader. */
    public JmsBinding() {}

    @Override
    public String name() {
        return "JMS (" + JmsConnector.NAME + ")";
    }

    @Override
    public boolean supports(String connector) {
        return JmsConnector.NAME.equals(connector);
    }

    @Override
    public int priority() {
        return -1;
    }

    @Override
    public Optional<KnownAttributes> knownAttributes(String connector, Map<String, String> configured) {
        Set<String> names = Set.copyOf(JmsSettings.KNOWN);
        return Optional.of(new KnownAttributes(names, names, true));
    }

    @Override
    public BoundChannel bind(ChannelAttributes channel) {
        channel.require("delivery-mode", "persistent", "a broker's restart would lose events", "persistent");
        channel.require("ttl", "0", "events do not expire; configure message expiry on the broker", "0");
        JmsSettings settings = JmsSettings.of(channel);
        return new JmsChannel(
                settings, DestinationTemplate.of(channel, settings.destinationAttribute, channel.channel()));
    }

    @Override
    public Map<String, String> defaults(Settings incoming, String group) {
        if (incoming.concurrency().isEmpty()) {
            return Map.of(JmsSettings.SUBSCRIPTION, group);
        }
        return Map.of(
                JmsSettings.SUBSCRIPTION,
                group,
                JmsSettings.MAX_UNACKED,
                CONCURRENT_UNACKED,
                AggregateGate.ATTRIBUTE,
                Boolean.toString(incoming.nacks()));
    }

    @Override
    public boolean deliversRawPayloads(Settings incoming) {
        return true;
    }

    @Override
    public Optional<Map<String, String>> completeLoopback(Settings outgoing, Map<String, String> configured) {
        String destination = destination(configured)
                .or(() -> destination(outgoing.attributes()))
                .orElse(outgoing.name());
        if (destination.contains("{")) {
            // An incoming channel reads one destination, and a template names many.
            return Optional.empty();
        }
        Map<String, String> incoming =
                new HashMap<>(Map.of("connector", outgoing.connector(), "destination", destination));
        for (String name : INHERITED) {
            value(outgoing.attributes(), name).ifPresent(value -> incoming.put(name, value));
        }
        return Optional.of(incoming);
    }

    @Override
    public Optional<String> inheritedQueue(Map<String, String> inherited, Map<String, String> configured) {
        String type = value(configured, "destination-type")
                .or(() -> value(inherited, "destination-type"))
                .orElse("queue");
        boolean topic = type.toLowerCase(Locale.ROOT).endsWith("topic");
        return topic || destination(configured).isPresent() ? Optional.empty() : Optional.of("destination");
    }

    private static Optional<String> destination(Map<String, String> attributes) {
        return value(attributes, DestinationTemplate.ATTRIBUTE).or(() -> value(attributes, "destination"));
    }

    /** An environment variable is listed with dots for its hyphens. */
    private static Optional<String> value(Map<String, String> attributes, String name) {
        return Optional.ofNullable(attributes.getOrDefault(name, attributes.get(name.replace('-', '.'))));
    }
}
