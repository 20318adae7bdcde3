package org.eeoutbox.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.support.AttributeReader;

/** A channel's configuration, for both the binding and the connector. Errors omit values, which may be credentials. */
final class RabbitAttributes extends AttributeReader {

    /** The limit of AMQP's short strings: names, routing keys and most properties. */
    static final int MAX_NAME_BYTES = 255;

    static final List<String> KNOWN = List.of(
            "uri",
            "addresses",
            "host",
            "port",
            "username",
            "password",
            "virtual-host",
            "ssl",
            "trust-store-path",
            "trust-store-password",
            "key-store-path",
            "key-store-password",
            "connect-timeout",
            "exchange.name",
            "exchange.declare",
            "exchange.type",
            "routing-key",
            "default-routing-key",
            "destination-template",
            "confirm-timeout",
            "queue.name",
            "queue.declare",
            "routing-keys",
            "prefetch",
            "hold-successors",
            "failure-strategy");

    private final String channel;

    RabbitAttributes(String channel, Function<String, Optional<String>> values) {
        super(values);
        this.channel = channel;
    }

    static RabbitAttributes of(Config config) {
        warnOfUnknown(config, KNOWN);
        return new RabbitAttributes(
                config.getValue(ConnectorFactory.CHANNEL_NAME_ATTRIBUTE, String.class),
                attribute -> config.getOptionalValue(attribute, String.class));
    }

    static boolean isShort(String text) {
        return text.getBytes(UTF_8).length <= MAX_NAME_BYTES;
    }

    String channel() {
        return channel;
    }

    String name(String attribute, String fallback) {
        String name = text(attribute).orElse(fallback);
        check(attribute, isShort(name), "at most " + MAX_NAME_BYTES + " bytes long");
        return name;
    }

    int unsignedShort(String attribute, int fallback) {
        return number(attribute, fallback, 65_535);
    }

    Duration timeout(String attribute, Duration fallback) {
        return duration(attribute, fallback, "100ms", "1h");
    }

    Duration confirmTimeout() {
        return timeout("confirm-timeout", Duration.ofSeconds(20));
    }

    @Override
    public OutboxConfigurationException invalid(String attribute, String rule) {
        return new OutboxConfigurationException(
                "'" + attribute + "' of the RabbitMQ channel '" + channel + "' must be " + rule + ".");
    }
}
