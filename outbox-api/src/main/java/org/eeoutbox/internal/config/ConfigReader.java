package org.eeoutbox.internal.config;

import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.spi.KnownKeys;

/**
 * Reads and validates configuration values. Surrounding blanks and the case of words are ignored, and a blank value
 * counts as unset. An invalid value throws an {@link OutboxConfigurationException} that names key, value and rule.
 * Thread-safe.
 */
public final class ConfigReader {

    private static final String DURATIONS = ", such as PT5S, 500ms, 5s, 10min, 12h or 7d";

    private final Config config;

    /**
     * Creates a reader.
     *
     * @param config the application's configuration
     */
    public ConfigReader(Config config) {
        this.config = config;
    }

    /**
     * One of the outbox's settings.
     *
     * @param setting one without a placeholder
     * @return its reader
     */
    public SettingValue get(Setting setting) {
        return new SettingValue(this, setting, setting.key());
    }

    /**
     * A setting of one channel or consumer.
     *
     * @param setting one with a placeholder
     * @param name of the channel or consumer
     * @return its reader
     */
    public SettingValue get(Setting setting, String name) {
        return new SettingValue(this, setting, setting.key(name));
    }

    /**
     * Reads text.
     *
     * @param key the key
     * @return the stripped value; empty if it is unset or blank
     */
    public Optional<String> text(String key) {
        return config.getOptionalValue(key, String.class).map(String::strip).filter(text -> !text.isEmpty());
    }

    /**
     * Lists the keys. Payara lists those of the active profile only as they are written, with {@code %dev.} in front.
     *
     * @return keys and environment variables, without the active profile's prefix
     */
    public Set<String> keys() {
        List<String> prefixes = profiles(text(Config.PROFILE).orElse(""))
                .map(profile -> "%" + profile + ".")
                .flatMap(prefix -> Stream.of(prefix, KnownKeys.variable(prefix)))
                .toList();
        Set<String> keys = new TreeSet<>();
        for (String key : config.getPropertyNames()) {
            keys.add(key.substring(prefixes.stream()
                    .filter(key::startsWith)
                    .findFirst()
                    .orElse("")
                    .length()));
        }
        return keys;
    }

    static Stream<String> profiles(String list) {
        return Stream.of(list.split(",")).map(String::strip).filter(profile -> !profile.isEmpty());
    }

    /**
     * Reads a boolean. Unlike MicroProfile Config, it does not take a misspelt word for {@code false}.
     *
     * @param key the key
     * @param fallback the default
     * @return the configured value or the default
     */
    public boolean flag(String key, boolean fallback) {
        return read(key, fallback, "'true' or 'false'", Quantities::flag);
    }

    /**
     * Reads an enum constant by its name.
     *
     * @param <E> the enum
     * @param key the key
     * @param fallback the default
     * @param rule completes the error message's "it must be ..."
     * @return the configured value or the default
     */
    public <E extends Enum<E>> E choice(String key, E fallback, String rule) {
        return read(
                key, fallback, rule, text -> Enum.valueOf(fallback.getDeclaringClass(), text.toUpperCase(Locale.ROOT)));
    }

    /**
     * Reads a whole number.
     *
     * @param key the key
     * @param fallback the default
     * @param min the smallest valid value
     * @param max the largest valid value
     * @return the configured value or the default
     */
    public int number(String key, int fallback, int min, int max) {
        return (int) number(key, (long) fallback, min, max);
    }

    /**
     * Reads a whole number that may exceed an {@code int}.
     *
     * @param key the key
     * @param fallback the default
     * @param min the smallest valid value
     * @param max the largest valid value
     * @return the configured value or the default
     */
    public long number(String key, long fallback, long min, long max) {
        String rule = "a whole number from " + min + " to " + max;
        return read(key, fallback, rule, text -> within(Long.parseLong(text), min, max));
    }

    /**
     * Reads a size in bytes. {@code 1MB} is 1,000,000 and {@code 1MiB} is 1,048,576.
     *
     * @param key the key
     * @param fallback the default
     * @param min the smallest valid value
     * @param max the largest valid value
     * @return the configured value or the default
     */
    public long bytes(String key, long fallback, long min, long max) {
        String rule = "a size from " + min + " to " + max + " bytes, such as 65536, 500kB, 1MB or 8MiB";
        return read(key, fallback, rule, text -> within(Quantities.bytes(text), min, max));
    }

    /**
     * Reads a duration within a range.
     *
     * @param key the key
     * @param fallback the default
     * @param min the smallest valid value
     * @param max the largest valid value
     * @return the configured value or the default
     */
    public Duration duration(String key, Duration fallback, Duration min, Duration max) {
        String rule = "a duration from " + min + " to " + max + DURATIONS;
        return read(key, fallback, rule, text -> within(Quantities.duration(text), min, max));
    }

    /**
     * Reads a duration that is not negative.
     *
     * @param key the key
     * @param fallback the default
     * @return the configured value or the default
     */
    public Duration duration(String key, Duration fallback) {
        String rule = "a duration of zero or more" + DURATIONS;
        Duration max = Duration.ofSeconds(Long.MAX_VALUE);
        return read(key, fallback, rule, text -> within(Quantities.duration(text), Duration.ZERO, max));
    }

    /**
     * Creates the error for a value that breaks a rule. Not for secrets: the message contains the value.
     *
     * @param key the key
     * @param value the value as it was configured
     * @param rule completes the error message's "it must be ..."
     * @return the exception to throw
     */
    public static OutboxConfigurationException invalid(String key, String value, String rule) {
        return new OutboxConfigurationException("'" + key + "' is '" + value + "'; it must be " + rule + ".");
    }

    private <T> T read(String key, T fallback, String rule, Function<String, T> parser) {
        Optional<String> text = text(key);
        try {
            return text.map(parser).orElse(fallback);
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            // No cause: servers report the root cause of a failed deployment, and the parser's does not name the key.
            throw invalid(key, text.orElseThrow(), rule);
        }
    }

    private static <T extends Comparable<T>> T within(T value, T min, T max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new IllegalArgumentException("Out of range");
        }
        return value;
    }
}
