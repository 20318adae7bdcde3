package org.eeoutbox.internal.config;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Reads one key with the default and the range of its {@link Setting}. An invalid value throws, as in {@link ConfigReader}.
 *
 * @param reader of the application's configuration
 * @param setting has the default and the range
 * @param key with its placeholder filled in
 */
public record SettingValue(ConfigReader reader, Setting setting, String key) {

    private static final String DURATIONS = ", such as PT5S, 500ms, 5s, 10min, 12h or 7d";

    /**
     * Tells a value from the default.
     *
     * @return whether the application has set it
     */
    public boolean isSet() {
        return reader.text(key).isPresent();
    }

    /**
     * Reads text.
     *
     * @return the value or the default; empty if there is neither
     */
    public String text() {
        return reader.text(key).orElse(setting.fallback());
    }

    /**
     * Compares with a word.
     *
     * @param word in any case
     * @return whether the value or the default is that word
     */
    public boolean is(String word) {
        return text().equalsIgnoreCase(word);
    }

    /**
     * Reads a flag.
     *
     * @return the value or the default
     */
    public boolean flag() {
        return reader.flag(key, !isSet() && Quantities.flag(text()));
    }

    /**
     * Reads one of several words.
     *
     * @param <E> has a constant for each
     * @param type its class
     * @param rule completes the error message's "it must be ..."
     * @return the value or the default
     */
    public <E extends Enum<E>> E choice(Class<E> type, String rule) {
        Function<String, E> parser = text -> Enum.valueOf(type, text.toUpperCase(Locale.ROOT));
        return reader.read(key, parser.apply(setting.fallback()), rule, parser);
    }

    /**
     * Reads a whole number.
     *
     * @return the value or the default
     */
    public int number() {
        return number(isSet() ? 0 : Integer.parseInt(text()));
    }

    /**
     * Reads a whole number whose default follows from other settings.
     *
     * @param fallback the default
     * @return the value or the default
     */
    public int number(int fallback) {
        return reader.number(key, fallback, Integer.parseInt(setting.min()), Integer.parseInt(setting.max()));
    }

    /**
     * Reads a share that is set, such as {@code 25%}, {@code 25} or {@code 0.25}.
     *
     * @return the whole percentage that is nearest to it
     */
    public int percent() {
        BigDecimal min = percent(setting.min());
        BigDecimal max = percent(setting.max());
        String rule = "a share from " + setting.min() + " to " + setting.max() + ", such as 25% or 0.25";
        return reader.read(key, max, rule, text -> ConfigReader.within(percent(text), min, max))
                .setScale(0, RoundingMode.HALF_UP)
                .intValue();
    }

    private static BigDecimal percent(String text) {
        if (text.endsWith("%")) {
            return new BigDecimal(text.substring(0, text.length() - 1).strip());
        }
        BigDecimal number = new BigDecimal(text);
        if (number.compareTo(BigDecimal.ONE) == 0) {
            throw new IllegalArgumentException("1 could mean 1% or 100%.");
        }
        return number.compareTo(BigDecimal.ONE) < 0 ? number.scaleByPowerOfTen(2) : number;
    }

    /**
     * Reads a size.
     *
     * @return the value or the default
     */
    public long bytes() {
        long min = Quantities.bytes(setting.min());
        long max = Quantities.bytes(setting.max());
        String rule = "a size from " + min + " to " + max + " bytes, such as 65536, 500kB, 1MB or 8MiB";
        return reader.read(
                key,
                Quantities.bytes(setting.fallback()),
                rule,
                text -> ConfigReader.within(Quantities.bytes(text), min, max));
    }

    /**
     * Reads a duration.
     *
     * @return the value or the default
     */
    public Duration duration() {
        return duration(isSet() ? Duration.ZERO : Quantities.duration(text()));
    }

    /**
     * Reads a duration whose default follows from other settings.
     *
     * @param fallback the default
     * @return the value or the default
     */
    public Duration duration(Duration fallback) {
        return durationAtLeast(setting.min().isEmpty() ? Duration.ZERO : Quantities.duration(setting.min()), fallback);
    }

    /**
     * Reads the upper limit of a back-off.
     *
     * @param first the first delay, which is the least value and raises the default
     * @return the value or the default
     */
    public Duration durationFrom(Duration first) {
        return durationFrom(first, Quantities.duration(setting.fallback()));
    }

    /**
     * Reads such a limit whose default follows from other settings.
     *
     * @param first the first delay
     * @param fallback the default
     * @return the value or the default
     */
    public Duration durationFrom(Duration first, Duration fallback) {
        return durationAtLeast(first, Collections.max(List.of(first, fallback)));
    }

    private Duration durationAtLeast(Duration min, Duration fallback) {
        boolean open = setting.max().isEmpty();
        Duration max = open ? Duration.ofSeconds(Long.MAX_VALUE) : Quantities.duration(setting.max());
        String rule = (open ? "a duration of zero or more" : "a duration from " + min + " to " + max) + DURATIONS;
        return reader.read(key, fallback, rule, text -> ConfigReader.within(Quantities.duration(text), min, max));
    }
}
