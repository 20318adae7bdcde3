package org.eeoutbox.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.Quantities;

/** A channel's configuration, for both the binding and the connector. Errors omit values, which may be credentials. */
record Attributes(String channel, Function<String, Optional<String>> raw) {

    /** The limit of AMQP's short strings: names, routing keys and most properties. */
    static final int MAX_NAME_BYTES = 255;

    private static final Pattern TRUE = Pattern.compile("(?i)true|yes|y|on|1");
    private static final Pattern FALSE = Pattern.compile("(?i)false|no|n|off|0");

    static Attributes of(Config config) {
        return new Attributes(
                config.getValue(ConnectorFactory.CHANNEL_NAME_ATTRIBUTE, String.class),
                attribute -> config.getOptionalValue(attribute, String.class));
    }

    static boolean isShort(String text) {
        return text.getBytes(UTF_8).length <= MAX_NAME_BYTES;
    }

    Optional<String> text(String attribute) {
        return raw.apply(attribute).map(String::strip).filter(value -> !value.isEmpty());
    }

    String name(String attribute, String fallback) {
        String name = text(attribute).orElse(fallback);
        check(attribute, isShort(name), "at most " + MAX_NAME_BYTES + " bytes long");
        return name;
    }

    boolean flag(String attribute, boolean fallback) {
        String value = text(attribute).orElse(Boolean.toString(fallback));
        boolean set = TRUE.matcher(value).matches();
        check(attribute, set || FALSE.matcher(value).matches(), "'true' or 'false'");
        return set;
    }

    int unsignedShort(String attribute, int fallback) {
        String value = text(attribute).orElse(Integer.toString(fallback));
        int number = value.matches("\\d{1,9}") ? Integer.parseInt(value) : 0;
        check(attribute, number >= 1 && number <= 65_535, "a whole number from 1 to 65535");
        return number;
    }

    Duration duration(String attribute, Duration fallback) {
        String rule = "a duration from 100ms to 1h, such as 10s";
        try {
            Duration value = text(attribute).map(Quantities::duration).orElse(fallback);
            check(attribute, value.toMillis() >= 100 && value.compareTo(Duration.ofHours(1)) <= 0, rule);
            return value;
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
            throw invalid(attribute, rule);
        }
    }

    Duration confirmTimeout() {
        return duration("confirm-timeout", Duration.ofSeconds(20));
    }

    void check(String attribute, boolean valid, String rule) {
        if (!valid) {
            throw invalid(attribute, rule);
        }
    }

    OutboxConfigurationException invalid(String attribute, String rule) {
        return new OutboxConfigurationException(
                "'" + attribute + "' of the RabbitMQ channel '" + channel + "' must be " + rule + ".");
    }
}
