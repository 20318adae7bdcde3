package org.eeoutbox.internal.support;

import java.lang.System.Logger.Level;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.Quantities;
import org.eeoutbox.internal.config.Spelling;
import org.eeoutbox.internal.log.LogMessage;

/** Reads and validates the attributes of a channel of the project's own connectors. Immutable. */
public abstract class AttributeReader {

    private static final LogMessage SETTING =
            () -> new LogMessage.Definition("org.eeoutbox.relay", 204, Level.WARNING, "'%s' of channel '%s' is %s");

    /** Those that Reactive Messaging reads or adds for every connector. */
    private static final List<String> COMMON =
            List.of("connector", "channel-name", "enabled", "broadcast", "merge", "concurrency");

    private final Function<String, Optional<String>> values;

    /**
     * Creates a reader.
     *
     * @param values finds an attribute by its bare name
     */
    protected AttributeReader(Function<String, Optional<String>> values) {
        this.values = values;
    }

    /**
     * Logs a setting that is safe but harmful, as OUTBOX-204.
     *
     * @param channel the channel's name
     * @param attribute a bare name
     * @param problem continues "{@code '<attribute>' is }"
     */
    public static void warn(String channel, String attribute, String problem) {
        SETTING.log(attribute, channel, problem);
    }

    /**
     * Logs each attribute that the connector does not read. Environment variables lose case and hyphens, so neither counts.
     *
     * @param config what Reactive Messaging has passed to the connector
     * @param known the connector's attributes
     */
    public static void warnOfUnknown(Config config, List<String> known) {
        for (String attribute : config.getPropertyNames()) {
            if (Stream.concat(known.stream(), COMMON.stream()).noneMatch(ConfigKey.variableOf(attribute)::is)) {
                String nearest = Spelling.nearest(attribute, known);
                String advice = Spelling.isSimilar(attribute, nearest)
                        ? "did you mean '" + nearest + "'?"
                        : "it reads " + known + ".";
                warn(
                        config.getValue("channel-name", String.class),
                        attribute,
                        "unknown to its connector and has no effect; " + advice);
            }
        }
    }

    /**
     * Creates the error for an attribute that breaks a rule.
     *
     * @param attribute a bare name
     * @param rule completes the error message's "must be ..."
     * @return the exception to throw
     */
    public abstract OutboxConfigurationException invalid(String attribute, String rule);

    /**
     * Enforces a rule.
     *
     * @param attribute a bare name
     * @param valid whether the rule holds
     * @param rule completes the error message's "must be ..."
     */
    public final void check(String attribute, boolean valid, String rule) {
        if (!valid) {
            throw invalid(attribute, rule);
        }
    }

    /**
     * Reads a password.
     *
     * @param attribute a bare name
     * @return the value with its surrounding blanks
     */
    public final Optional<String> secret(String attribute) {
        return values.apply(attribute);
    }

    /**
     * Reads text.
     *
     * @param attribute a bare name
     * @return the stripped value; empty if it is unset or blank
     */
    public final Optional<String> text(String attribute) {
        return values.apply(attribute).map(String::strip).filter(value -> !value.isEmpty());
    }

    /**
     * Reads a boolean.
     *
     * @param attribute a bare name
     * @param fallback the default
     * @return the configured value or the default
     */
    public final boolean flag(String attribute, boolean fallback) {
        return parse(attribute, Quantities::flag, "true or false").orElse(fallback);
    }

    /**
     * Reads a positive whole number.
     *
     * @param attribute a bare name
     * @param fallback the default
     * @param max the largest valid value
     * @return the configured value or the default
     */
    public final int number(String attribute, int fallback, int max) {
        String rule = "a whole number from 1 to " + max;
        int number = parse(attribute, Integer::valueOf, rule).orElse(fallback);
        check(attribute, number >= 1 && number <= max, rule);
        return number;
    }

    /**
     * Reads a duration.
     *
     * @param attribute a bare name
     * @param fallback the default
     * @param min the smallest valid value, as users write it
     * @param max the largest valid value, as users write it
     * @return the configured value or the default
     */
    public final Duration duration(String attribute, Duration fallback, String min, String max) {
        String rule = "a duration from " + min + " to " + max + ", such as 10s";
        Duration value = parse(attribute, Quantities::duration, rule).orElse(fallback);
        check(
                attribute,
                value.compareTo(Quantities.duration(min)) >= 0 && value.compareTo(Quantities.duration(max)) <= 0,
                rule);
        return value;
    }

    private <T> Optional<T> parse(String attribute, Function<String, T> parser, String rule) {
        try {
            return text(attribute).map(parser);
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
            throw invalid(attribute, rule);
        }
    }
}
