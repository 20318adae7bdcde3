package org.eeoutbox.internal.consumer;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.NullMarked;

/**
 * Parses RFC 3339 timestamps. The UTC form that the outbox writes has a fast path, since the JDK's parser takes a
 * noticeable share of a consumer's call.
 */
@NullMarked
public final class Timestamps {

    /**
     * The pattern of a UTC timestamp, where a zero stands for any digit. The fraction may be shorter, and a Z follows.
     */
    private static final String FORM = "0000-00-00T00:00:00.000000000";

    private static final int FRACTION = FORM.indexOf('.') + 1;

    private Timestamps() {}

    /**
     * Parses a timestamp.
     *
     * @param text with any offset
     * @return its instant
     * @throws java.time.format.DateTimeParseException if the text is not a valid timestamp
     */
    public static Instant parse(String text) {
        if (isInUtc(text)) {
            try {
                return LocalDateTime.of(
                                number(text, 0, 4),
                                number(text, 5, 7),
                                number(text, 8, 10),
                                number(text, 11, 13),
                                number(text, 14, 16),
                                number(text, 17, 19),
                                number(text, FRACTION, FORM.length()))
                        .toInstant(ZoneOffset.UTC);
            } catch (DateTimeException outOfRange) {
                // The JDK's parser, below, throws the proper exception for a field that is out of range.
            }
        }
        return OffsetDateTime.parse(text).toInstant();
    }

    private static boolean isInUtc(String text) {
        int end = text.length() - 1;
        boolean fits = end >= FRACTION - 1 && end != FRACTION && end <= FORM.length() && text.charAt(end) == 'Z';
        for (int i = 0; fits && i < end; i++) {
            char found = text.charAt(i);
            fits = FORM.charAt(i) == '0' ? found >= '0' && found <= '9' : found == FORM.charAt(i);
        }
        return fits;
    }

    /** Parses a range of digits in a timestamp, padding a short fraction with zeros. */
    private static int number(String text, int from, int to) {
        int value = 0;
        for (int i = from; i < to; i++) {
            value = 10 * value + (i < text.length() - 1 ? text.charAt(i) - '0' : 0);
        }
        return value;
    }
}
