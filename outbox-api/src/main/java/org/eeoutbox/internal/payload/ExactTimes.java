package org.eeoutbox.internal.payload;

import static java.time.temporal.ChronoField.DAY_OF_MONTH;
import static java.time.temporal.ChronoField.MONTH_OF_YEAR;
import static java.time.temporal.ChronoField.YEAR;
import static java.time.temporal.ChronoField.YEAR_OF_ERA;

import jakarta.json.stream.JsonParser.Event;
import java.math.BigDecimal;
import java.text.DateFormat;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.UnsupportedTemporalTypeException;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    private static final Pattern SQL_DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\dZ");
    private static final Pattern UNQUOTED_HOUR = Pattern.compile("[hH](?=([^']*'[^']*')*[^']*$)");

    private ExactTimes() {}

    /** Yasson writes a {@code java.sql.Date} as its day in the JVM's zone and a Z, and cannot read that into a {@link Date}. */
    static Optional<String> startOfSqlDate(String text) {
        if (!SQL_DATE.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            LocalDate day = LocalDate.parse(text, DateTimeFormatter.ISO_OFFSET_DATE);
            Calendar start = new GregorianCalendar(day.getYear(), day.getMonthValue() - 1, day.getDayOfMonth());
            return Optional.of(start.toInstant().toString());
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /** A formatter reads the 31st of April as the 30th. Its strict style would also reject {@code yyyy} without an era, and 24:00. */
    static Predicate<String> withFormatter(String pattern, Locale locale) {
        DateTimeFormatter format = DateTimeFormatter.ofPattern(pattern, locale);
        return text -> {
            try {
                TemporalAccessor sent = format.parseUnresolved(text, new ParsePosition(0));
                return sent == null
                        || YearMonth.of(sent.get(sent.isSupported(YEAR) ? YEAR : YEAR_OF_ERA), sent.get(MONTH_OF_YEAR))
                                .isValidDay(sent.get(DAY_OF_MONTH));
            } catch (DateTimeException e) {
                // Unless a field is out of range, the pattern has no day.
                return e instanceof UnsupportedTemporalTypeException;
            }
        };
    }

    /** A lenient format reads the 31st month as a July. It is right about 24:00, and about 13:00 for {@code hh}. */
    static Predicate<String> withDateFormat(String pattern, Locale locale) {
        List<String> patterns = Stream.of("$0", "H", "k")
                .map(hour -> UNQUOTED_HOUR.matcher(pattern).replaceAll(hour))
                .toList();
        return text -> patterns.stream()
                        .anyMatch(each -> parses(new SimpleDateFormat(each, locale), text, /* lenient= */ false))
                || !parses(new SimpleDateFormat(pattern, locale), text, /* lenient= */ true);
    }

    private static boolean parses(DateFormat format, String text, boolean lenient) {
        format.setTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
        format.setLenient(lenient);
        return format.parse(text.trim(), new ParsePosition(0)) != null;
    }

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
