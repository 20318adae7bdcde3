package org.eeoutbox.internal.log;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes durations and counts for the people who read a log. */
@NullMarked
public final class LogText {

    private static final List<Map.Entry<ChronoUnit, String>> UNITS = List.of(
            Map.entry(ChronoUnit.DAYS, " d"),
            Map.entry(ChronoUnit.HOURS, " h"),
            Map.entry(ChronoUnit.MINUTES, " min"),
            Map.entry(ChronoUnit.SECONDS, " s"));

    /** From this value on, rounding to a whole number errs by a tenth at most. */
    private static final int WHOLE_FROM = 5;

    private LogText() {}

    /**
     * Writes an argument of a message.
     *
     * @param value anything
     * @return its text; that of a duration is rounded, such as {@code 200 ms}, {@code 1.5 s} or {@code 10 min}
     */
    public static String of(@Nullable Object value) {
        return value instanceof Duration duration ? rounded(duration) : String.valueOf(value);
    }

    private static String rounded(Duration duration) {
        double seconds = duration.toSeconds() + duration.toMillisPart() / 1e3;
        for (Map.Entry<ChronoUnit, String> unit : UNITS) {
            double amount = seconds / unit.getKey().getDuration().toSeconds();
            if (amount >= WHOLE_FROM) {
                return Math.round(amount) + unit.getValue();
            }
            if (amount >= 1) {
                long tenths = Math.round(amount * 10);
                String fraction = tenths % 10 == 0 ? "" : "." + (tenths % 10);
                return (tenths / 10) + fraction + unit.getValue();
            }
        }
        return Math.round(seconds * 1e3) + " ms";
    }

    /**
     * Writes a count with its noun.
     *
     * @param count how many
     * @param noun a singular whose plural adds an s
     * @return such as {@code 1 attempt} or {@code 3 attempts}
     */
    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
