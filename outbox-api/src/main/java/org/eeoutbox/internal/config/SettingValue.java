package org.eeoutbox.internal.config;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Reads one key with the default and the range of its {@link Setting}. An invalid value throws, as in {@link ConfigReader}. */
public record SettingValue(ConfigReader reader, Setting setting, String key) {

    /** Whether the application has set it. */
    public boolean isSet() {
        return reader.text(key).isPresent();
    }

    /** The value or the default; empty if there is neither. */
    public String text() {
        return reader.text(key).orElse(setting.fallback());
    }

    /** Whether the value or the default is this word. */
    public boolean is(String word) {
        return text().equalsIgnoreCase(word);
    }

    public boolean flag() {
        return reader.flag(key, !isSet() && Quantities.flag(text()));
    }

    /** The rule completes the error message's "it must be ...". */
    public <E extends Enum<E>> E choice(Class<E> type, String rule) {
        return reader.choice(key, Enum.valueOf(type, setting.fallback().toUpperCase(Locale.ROOT)), rule);
    }

    public int number() {
        return number(isSet() ? 0 : Integer.parseInt(text()));
    }

    /** For a default that follows from other settings. */
    public int number(int fallback) {
        return reader.number(key, fallback, Integer.parseInt(setting.min()), Integer.parseInt(setting.max()));
    }

    public long bytes() {
        return reader.bytes(
                key,
                Quantities.bytes(setting.fallback()),
                Quantities.bytes(setting.min()),
                Quantities.bytes(setting.max()));
    }

    public Duration duration() {
        return duration(isSet() ? Duration.ZERO : Quantities.duration(text()));
    }

    /** For a default that follows from other settings. */
    public Duration duration(Duration fallback) {
        return setting.max().isEmpty()
                ? reader.duration(key, fallback)
                : reader.duration(
                        key, fallback, Quantities.duration(setting.min()), Quantities.duration(setting.max()));
    }

    /** For the upper limit of a back-off, which must not be below the first delay. The default rises with that. */
    public Duration durationFrom(Duration first) {
        return durationFrom(first, Quantities.duration(setting.fallback()));
    }

    /** The same for a default that follows from other settings. */
    public Duration durationFrom(Duration first, Duration fallback) {
        return reader.duration(
                key, Collections.max(List.of(first, fallback)), first, Quantities.duration(setting.max()));
    }
}
