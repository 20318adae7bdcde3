package org.eeoutbox.cli;

import static java.util.Objects.requireNonNullElse;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.internal.config.Quantities;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.TypeConversionException;

/**
 * A time as an operator types or pastes it. Without a zone it is UTC, as in all output.
 *
 * @param explicit whether the text fixed the instant by itself, without the default zone or the clock
 */
@NullMarked
record TimeArgument(Instant instant, boolean explicit) {

    private static final List<DateTimeFormatter> DATES = Stream.of(
                    "uuuu-M-d",
                    "uuuu/M/d",
                    "uuuu.M.d",
                    "uuuuMMdd",
                    "d.M.uuuu",
                    "d/M/uuuu",
                    "M/d/uuuu",
                    "d-MMM-uuuu",
                    "[EEE, ]d [MMMM][MMM] uuuu",
                    "[MMMM][MMM] d[,] uuuu")
            .map(TimeArgument::format)
            .toList();

    private static final List<DateTimeFormatter> CLOCKS =
            List.of(DateTimeFormatter.ISO_LOCAL_TIME, format("H:mm[:ss]"), format("HHmmss"), format("h:mm[:ss][ ]a"));

    /** No abbreviations such as CST, which name several zones. */
    private static final Pattern DATE_CLOCK_ZONE = Pattern.compile("(?i)(?<date>.+?\\d)(?:(?:T|,? )"
            + "(?<clock>\\d{6}|\\d\\d?:[\\d:.,]+(?: ?[AP]M)?) ?(?<offset>Z|(?:UTC|GMT)?[+-][\\d:]+|UTC|GMT)?)?"
            + "(?:[ \\[](?<region>UTC|[a-z]+/[\\w/+-]+)]?)?");

    static TimeArgument parse(String argument, Instant now) {
        String text = argument.replaceAll("[\\h\\v]+", " ").strip();
        try {
            if (text.matches("1\\d{9}(\\d{3})?")) {
                return new TimeArgument(
                        Instant.ofEpochMilli(Long.parseLong(text) * (text.length() == 10 ? 1000 : 1)), true);
            }
            return absolute(text).orElseGet(() -> new TimeArgument(now.minus(age(text)), false));
        } catch (DateTimeException | IllegalArgumentException | ArithmeticException e) {
            throw new TypeConversionException("'" + argument + "' is not a valid time. Examples: 2026-01-31,"
                    + " '2026-01-31 10:00' (both UTC), 2026-01-31T10:00:00+01:00, '2h ago', now");
        }
    }

    private static Duration age(String text) {
        if (text.equalsIgnoreCase("now")) {
            return Duration.ZERO;
        }
        Duration age = Quantities.duration(text.replaceFirst("(?i)^(now ?)?- ?| ago$", ""));
        if (age.isNegative() || text.equals("0")) {
            throw new DateTimeException("Neither an age nor a Unix time");
        }
        return age;
    }

    private static Optional<TimeArgument> absolute(String text) {
        Matcher parts = DATE_CLOCK_ZONE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        List<LocalDate> dates = readings(DATES, parts.group("date"))
                .map(LocalDate::from)
                .distinct()
                .toList();
        if (dates.size() > 1) {
            throw new TypeConversionException(
                    "'" + text + "' is ambiguous. Write " + dates.get(0) + " or " + dates.get(1));
        }
        Optional<LocalTime> clock = readings(
                        CLOCKS,
                        requireNonNullElse(parts.group("clock"), "00:00").replace(',', '.'))
                .map(LocalTime::from)
                .findFirst();
        if (dates.isEmpty() || clock.isEmpty()) {
            return Optional.empty();
        }
        LocalDateTime local = dates.get(0).atTime(clock.get());
        String zone = parts.group("offset") == null ? parts.group("region") : parts.group("offset");
        List<ZoneOffset> offsets =
                zone(requireNonNullElse(zone, "Z")).getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw new TypeConversionException(
                    "'" + text + "' falls into a daylight saving change. Use an offset such as +01:00");
        }
        return Optional.of(new TimeArgument(local.toInstant(offsets.get(0)), zone != null));
    }

    private static ZoneId zone(String name) {
        return ZoneId.of(ZoneId.getAvailableZoneIds().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .orElseGet(() -> name.toUpperCase(Locale.ROOT)));
    }

    private static Stream<TemporalAccessor> readings(List<DateTimeFormatter> formats, String text) {
        return formats.stream().flatMap(format -> {
            try {
                return Stream.of(format.parse(text));
            } catch (DateTimeException e) {
                return Stream.empty();
            }
        });
    }

    private static DateTimeFormatter format(String pattern) {
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(pattern)
                .toFormatter(Locale.US)
                .withResolverStyle(ResolverStyle.STRICT);
    }
}
