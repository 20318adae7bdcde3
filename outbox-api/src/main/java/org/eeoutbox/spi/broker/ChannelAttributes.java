package org.eeoutbox.spi.broker;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.Quantities;

/** The configuration of one outgoing channel, as its connector sees it. Implemented by the relay; thread-safe. */
public interface ChannelAttributes {

    /**
     * Identifies the channel.
     *
     * @return its name
     */
    String channel();

    /**
     * Identifies the connector.
     *
     * @return its name, as configured
     */
    String connector();

    /**
     * Reads an attribute of the channel, or else of its connector.
     *
     * @param attribute a bare name, such as {@code topic}
     * @return the stripped value; empty if it is unset or blank
     */
    Optional<String> value(String attribute);

    /**
     * Reads a key outside the channel's configuration.
     *
     * @param key a full key, such as {@code kafka.bootstrap.servers}
     * @return the stripped value; empty if it is unset or blank
     */
    Optional<String> global(String key);

    /**
     * Adds a last fallback: the {@code Map<String, Object>} bean with this {@code @Identifier} or {@code @Named} value.
     *
     * @param identifier the qualifier's value
     * @return a view with the fallback, which is empty if there is no such bean, or beans do not exist yet
     */
    ChannelAttributes withMap(String identifier);

    /**
     * Locates an attribute for a message.
     *
     * @param attribute a bare name
     * @return the quoted key that sets it, or that would set it
     */
    String describe(String attribute);

    /**
     * Bounds the load on the connector.
     *
     * @return the relay's batch size times its workers
     */
    int maxInFlight();

    /**
     * Logs a setting that is safe but harmful, as OUTBOX-204.
     *
     * @param attribute a bare name
     * @param problem continues "{@code '<key>' is }" with the value, its effect and the fix
     */
    void warn(String attribute, String problem);

    /**
     * Reads a whole number that is not negative.
     *
     * @param attribute a bare name
     * @return empty if it is unset
     * @throws OutboxConfigurationException if it is anything else
     */
    default Optional<Long> number(String attribute) {
        String rule = "a whole number from 0 to " + Long.MAX_VALUE;
        try {
            Optional<Long> number = value(attribute).map(Long::parseLong);
            check(attribute, number.orElse(0L) >= 0, rule);
            return number;
        } catch (NumberFormatException e) {
            throw invalid(attribute, "", rule);
        }
    }

    /**
     * Reads a boolean: {@code true}, {@code yes}, {@code y}, {@code on}, {@code 1} or their opposites, in any case.
     *
     * @param attribute a bare name
     * @param fallback the default
     * @return the configured value or the default
     * @throws OutboxConfigurationException if it is anything else
     */
    default boolean flag(String attribute, boolean fallback) {
        try {
            return value(attribute).map(Quantities::flag).orElse(fallback);
        } catch (IllegalArgumentException e) {
            throw invalid(attribute, "", "true or false");
        }
    }

    /**
     * Restricts an attribute to some values; those in lower case match in any case.
     *
     * @param attribute a bare name
     * @param fallback the connector's default; empty if it has none
     * @param reason why other values are unsafe
     * @param allowed the valid values, the recommended one first
     * @throws OutboxConfigurationException if the value is another
     */
    default void require(String attribute, String fallback, String reason, String... allowed) {
        String value = value(attribute).orElse(fallback);
        List<String> valid = List.of(allowed);
        if (!valid.contains(value) && !valid.contains(value.toLowerCase(Locale.ROOT))) {
            throw invalid(attribute, fallback, allowed[0] + ": " + reason);
        }
    }

    /**
     * Enforces any other rule. Not for secrets: the message contains the value.
     *
     * @param attribute a bare name
     * @param valid whether the rule holds
     * @param rule completes the error message's "it must be ..."
     * @throws OutboxConfigurationException unless it holds
     */
    default void check(String attribute, boolean valid, String rule) {
        if (!valid) {
            throw invalid(attribute, "", rule);
        }
    }

    private OutboxConfigurationException invalid(String attribute, String fallback, String rule) {
        String given = value(attribute)
                .map(value -> "'" + value + "'")
                .orElse(fallback.isEmpty() ? "not set" : "'" + fallback + " by default'");
        return new OutboxConfigurationException(describe(attribute) + " is " + given + "; it must be " + rule + ".");
    }
}
