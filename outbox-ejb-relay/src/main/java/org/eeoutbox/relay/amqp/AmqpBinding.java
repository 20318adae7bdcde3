package org.eeoutbox.relay.amqp;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.DestinationTemplate;

/** Validates the channels of SmallRye's AMQP 1.0 connector. */
public final class AmqpBinding implements BrokerBinding {

    private static final String ANONYMOUS = "use-anonymous-sender";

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
                        channel.flag("duplicate-detection", false),
                        channel.flag("jms-compatible-names", false)));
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
