package org.eeoutbox.internal.config;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations and sizes. Text that could mean two things is rejected, never guessed at. */
public final class Quantities {

    /** Not "1.000", which is a thousand in much of the world. */
    private static final Pattern AMOUNT_AND_UNIT =
            Pattern.compile("(?![1-9]\\d{0,2}\\.\\d{3}(?!\\d))(\\d+(?:\\.\\d+)?)\\s*([A-Za-z]+)\\s*");

    private static final Pattern TRUE = Pattern.compile("(?i)true|yes|y|on|1");
    private static final Pattern FALSE = Pattern.compile("(?i)false|no|n|off|0");

    private Quantities() {}

    /**
     * Parses a boolean. Unlike MicroProfile Config, it does not take a misspelt word for {@code false}.
     *
     * @param text a word in any case
     * @return its value
     */
    public static boolean flag(String text) {
        if (!isTrue(text) && !FALSE.matcher(text).matches()) {
            throw new IllegalArgumentException("Not a boolean");
        }
        return isTrue(text);
    }

    /**
     * Reads a boolean as MicroProfile Config does, for the attributes of others' connectors.
     *
     * @param text any text
     * @return whether it is a spelling of {@code true}
     */
    public static boolean isTrue(String text) {
        return TRUE.matcher(text).matches();
    }

    /**
     * Parses a duration.
     *
     * @param text ISO 8601, or amounts with units such as {@code 1h 30m}; only zero needs no unit
     * @return the duration
     */
    public static Duration duration(String text) {
        if (text.equals("0")) {
            return Duration.ZERO;
        }
        Matcher part = AMOUNT_AND_UNIT.matcher(text);
        Duration sum = Duration.ZERO;
        while (part.lookingAt()) {
            sum = sum.plusMillis(times(part.group(1), timeUnit(part.group(2)).toMillis()));
            if (part.end() == text.length()) {
                return sum;
            }
            part.region(part.end(), text.length());
        }
        return Duration.parse(text);
    }

    /** A number of bytes, with or without a unit. */
    static long bytes(String text) {
        Matcher size = AMOUNT_AND_UNIT.matcher(text);
        return size.matches() ? times(size.group(1), sizeUnit(size.group(2))) : Long.parseLong(text);
    }

    private static long times(String amount, long unit) {
        return new BigDecimal(amount).multiply(BigDecimal.valueOf(unit)).longValueExact();
    }

    private static Duration timeUnit(String unit) {
        if (unit.equals("M")) {
            // A retention of "6M", read as minutes, would delete what was meant to be kept for months.
            throw new IllegalArgumentException("'M' may be minutes or months");
        }
        return switch (unit.toLowerCase(Locale.ROOT)) {
            case "ms", "millis", "millisecond", "milliseconds" -> Duration.ofMillis(1);
            case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(1);
            case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1);
            case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(1);
            case "d", "day", "days" -> Duration.ofDays(1);
            case "w", "week", "weeks" -> Duration.ofDays(7);
            default -> throw new IllegalArgumentException("Unknown time unit " + unit);
        };
    }

    private static long sizeUnit(String unit) {
        return switch (unit.toLowerCase(Locale.ROOT)) {
            case "b", "byte", "bytes" -> 1;
            case "kb" -> 1_000;
            case "mb" -> 1_000_000;
            case "gb" -> 1_000_000_000;
            case "kib", "ki" -> 1L << 10;
            case "mib", "mi" -> 1L << 20;
            case "gib", "gi" -> 1L << 30;
            default -> throw new IllegalArgumentException("Unknown size unit " + unit);
        };
    }
}
