package org.eeoutbox.internal.consumer;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.NullMarked;

/** Reads RFC 3339 timestamps. The JDK's parser takes a noticeable share of a consumer's call, so the outbox's own form avoids it. */
@NullMarked
public final class Timestamps {

    /** A zero stands for any digit. The fraction may be shorter, and a Z follows. */
    private static final String FORM = "0000-00-00T00:00:00.000000000";

    private static final int FRACTION = FORM.indexOf('.') + 1;

    private Timestamps() {}

    /**
     * Parses a timestamp.
     *
     * @param text with any offset
     * @return its instant
     * @throws java.time.format.DateTimeParseException if it is none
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
                // The JDK's parser reports it.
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

    /** Digits beyond the text are zeros. */
    private static int number(String text, int from, int to) {
        int value = 0;
        for (int i = from; i < to; i++) {
            value = 10 * value + (i < text.length() - 1 ? text.charAt(i) - '0' : 0);
        }
        return value;
    }
}
