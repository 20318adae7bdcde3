package org.eeoutbox.relay.amqp;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.relay.smallrye.DeclaredAttributes;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.DestinationTemplate;
import org.eeoutbox.spi.broker.KnownAttributes;

/**
 * Validates the channels of SmallRye's AMQP 1.0 connector.
 *
 * <p>One rejected message makes that connector (4.33) cancel all of its channels, incoming ones too. The relay therefore gives
 * each outbox channel a private instance of the connector, and the connection that Reactive Messaging opens stays idle.
 */
public final class AmqpBinding implements BrokerBinding {

    private static final String ANONYMOUS = "use-anonymous-sender";
    private static final String DUPLICATE_DETECTION = "duplicate-detection";
    private static final String JMS_NAMES = "jms-compatible-names";

    /** For the service loader. */
    public AmqpBinding() {}

    @Override
    public String name() {
        return "AMQP 1.0";
    }

    @Override
    public boolean supports(String connector) {
        return connector.toLowerCase(Locale.ROOT).contains("amqp");
    }

    @Override
    public int priority() {
        return -2;
    }

    /** The relay traces sends itself, and the connector's tracing fails where OpenTelemetry is missing. */
    @Override
    public Map<String, String> channelDefaults(ChannelAttributes channel) {
        return hasTemplate(channel)
                ? Map.of("tracing-enabled", "false", ANONYMOUS, "true")
                : Map.of("tracing-enabled", "false");
    }

    @Override
    public Optional<KnownAttributes> knownAttributes(String connector, Map<String, String> configured) {
        return Optional.of(connector)
                .filter("smallrye-amqp"::equals)
                .flatMap(name -> DeclaredAttributes.of("io.smallrye.reactive.messaging.amqp.AmqpConnector"))
                .map(declared -> {
                    Set<String> outgoing = new HashSet<>(declared.outgoing());
                    outgoing.addAll(List.of(DestinationTemplate.ATTRIBUTE, DUPLICATE_DETECTION, JMS_NAMES));
                    return new KnownAttributes(outgoing, declared.incoming(), true);
                });
    }

    @Override
    public BoundChannel bind(ChannelAttributes channel) {
        channel.require("ttl", "0", "events do not expire; configure message expiry on the broker", "0");
        if (channel.value("cloud-events-type").isPresent()) {
            channel.require("cloud-events", "true", "the relay writes an event's attributes itself", "false");
        }
        // The connector backs off up to the interval between attempts, and connects before each.
        long retries = channel.number("retry-on-fail-attempts").orElse(6L);
        long seconds = channel.number("retry-on-fail-interval").orElse(5L);
        long connectMillis = channel.number("connect-timeout").orElse(1_000L);
        Duration timeout = Duration.ofSeconds(seconds * retries).plusMillis(connectMillis * (retries + 1));
        return new AmqpChannel(
                channel,
                addresses(channel),
                timeout,
                new AmqpChannel.Format(
                        hasTemplate(channel),
                        channel.flag(DUPLICATE_DETECTION, false),
                        channel.flag(JMS_NAMES, false)));
    }

    private static DestinationTemplate addresses(ChannelAttributes channel) {
        String attribute = DestinationTemplate.ATTRIBUTE;
        if (hasTemplate(channel)) {
            channel.require(ANONYMOUS, "", "any other link has only one address", "true");
            channel.check(
                    "address",
                    channel.value("address").isEmpty(),
                    "unset, since '" + attribute + "' names the addresses");
        }
        return DestinationTemplate.of(
                channel, attribute, channel.value("address").orElse(channel.channel()));
    }

    private static boolean hasTemplate(ChannelAttributes channel) {
        return channel.value(DestinationTemplate.ATTRIBUTE).isPresent();
    }
}
