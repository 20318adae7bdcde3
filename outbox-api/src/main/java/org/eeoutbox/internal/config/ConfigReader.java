package org.eeoutbox.internal.config;

import java.time.DateTimeException;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;

/**
 * Reads and validates configuration values. Surrounding blanks and the case of words are ignored, and a blank value
 * counts as unset. An invalid value throws an {@link OutboxConfigurationException} that names key, value and rule.
 * Thread-safe.
 */
public final class ConfigReader {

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
     * Reads a whole number.
     *
     * @param key the key
     * @param fallback the default
     * @param min the smallest valid value
     * @param max the largest valid value
     * @return the configured value or the default
     */
    public int number(String key, int fallback, int min, int max) {
        String rule = "a whole number from " + min + " to " + max;
        return read(key, fallback, rule, text -> within(Integer.parseInt(text), min, max));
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

    <T> T read(String key, T fallback, String rule, Function<String, T> parser) {
        Optional<String> text = text(key);
        try {
            return text.map(InvisibleCharacters::withPlainSpaces).map(parser).orElse(fallback);
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            // No cause: servers report the root cause of a failed deployment, and the parser's does not name the key.
            throw invalid(key, text.orElseThrow(), rule);
        }
    }

    static <T extends Comparable<T>> T within(T value, T min, T max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new IllegalArgumentException("Out of range");
        }
        return value;
    }
}
