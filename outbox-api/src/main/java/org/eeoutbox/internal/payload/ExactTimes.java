package org.eeoutbox.internal.payload;

import jakarta.json.stream.JsonParser.Event;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Date;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rules of {@link ExactValues} for times. A number beyond the years 0 to 9999 is in another unit than the library assumes. */
final class ExactTimes {
    private static final long FIRST_SECOND =
            Instant.parse("0000-01-01T00:00:00Z").getEpochSecond();
    private static final long END_SECOND =
            Instant.parse("+10000-01-01T00:00:00Z").getEpochSecond();
    private static final long DAY = Duration.ofDays(1).toSeconds();

    private static final Pattern DATE_AND_TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:T(\\d\\d:\\d\\d(?::\\d\\d)?))?");
    private static final Pattern MIDNIGHT_OR_NO_TIME = Pattern.compile("[^T]*(T00:00[:.0]*Z?)?");
    private static final Pattern OTHER_OFFSET = Pattern.compile("T[\\d:.]+[+-](?!00:00)");

    private ExactTimes() {}

    static Predicate<JsonToken> withJsonb(Class<?> type) {
        // By name, since a runtime may lack the module java.sql. Yasson ignores a timestamp's offset.
        return type.getName().equals("java.sql.Timestamp")
                ? token -> !OTHER_OFFSET.matcher(token.text()).find()
                : token -> true;
    }

    static Predicate<JsonToken> withJackson(Class<?> type) {
        if (type == Instant.class || type == OffsetDateTime.class || type == ZonedDateTime.class) {
            return within(FIRST_SECOND, END_SECOND);
        }
        if (Date.class.isAssignableFrom(type) || Calendar.class.isAssignableFrom(type)) {
            return within(FIRST_SECOND * 1000, END_SECOND * 1000).and(ExactTimes::exists);
        }
        if (type == LocalDate.class) {
            Predicate<JsonToken> days = within(FIRST_SECOND / DAY, END_SECOND / DAY);
            return token -> token.kind() == Event.VALUE_NUMBER
                    ? days.test(token)
                    : MIDNIGHT_OR_NO_TIME.matcher(token.text()).matches();
        }
        if (type == LocalTime.class) {
            return token -> !DATE_AND_TIME.matcher(token.text()).lookingAt();
        }
        return type == Duration.class ? within(Long.MIN_VALUE, Long.MAX_VALUE) : token -> true;
    }

    private static Predicate<JsonToken> within(long first, long end) {
        Predicate<JsonToken> inRange = ExactValues.ifNumber(number ->
                number.compareTo(BigDecimal.valueOf(first)) >= 0 && number.compareTo(BigDecimal.valueOf(end)) < 0);
        // Spares an ISO time the exception of a failed conversion.
        return token -> token.text().indexOf(':') >= 0 || inRange.test(token);
    }

    /** Jackson reads the 30th of February as a day in March. */
    private static boolean exists(JsonToken token) {
        Matcher parts = DATE_AND_TIME.matcher(token.text());
        try {
            if (parts.lookingAt()) {
                var unusedDate = LocalDate.parse(parts.group(1));
                var unusedTime = LocalTime.parse(parts.group(2) == null ? "00:00" : parts.group(2));
            }
            return true;
        } catch (DateTimeException e) {
            return false;
        }
    }
}
