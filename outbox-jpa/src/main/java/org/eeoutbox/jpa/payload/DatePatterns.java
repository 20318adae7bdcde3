package org.eeoutbox.jpa.payload;

import static java.util.Objects.requireNonNull;

import jakarta.json.bind.annotation.JsonbDateFormat;
import java.lang.reflect.AnnotatedElement;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Collection;
import java.util.Date;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.EventClasses;

/** Finds a {@code @JsonbDateFormat} whose pattern lacks a part that JSON-B needs to restore the property's type. */
final class DatePatterns {

    private static final ZonedDateTime SAMPLE = ZonedDateTime.of(2001, 2, 3, 16, 5, 6, 0, ZoneOffset.ofHours(1));
    private static final Set<Class<?>> DATE_TIMES = Set.of(
            Date.class, Timestamp.class, Instant.class, LocalDateTime.class, ZonedDateTime.class, OffsetDateTime.class);

    private DatePatterns() {}

    /** A message for the first one in these classes, with the fix. */
    static Optional<String> incomplete(Collection<Class<?>> classes) {
        return classes.stream()
                .filter(owner -> !Shape.isLibrary(owner))
                .flatMap(owner ->
                        new JsonbClass(owner).declared.stream().flatMap(property -> problem(owner, property).stream()))
                .findFirst();
    }

    private static Optional<String> problem(Class<?> owner, Property property) {
        if (property.isTransient() || !property.isVisible()) {
            return Optional.empty();
        }
        Class<?> type = property.getter != null
                ? property.getter.getReturnType()
                : requireNonNull(property.field).getType();
        return pattern(owner, property)
                .flatMap(pattern -> missing(pattern, type)
                        .map(part -> "JSON-B cannot restore the " + type.getName() + " in " + owner.getName() + "."
                                + property.name + ", because its @JsonbDateFormat \"" + pattern + "\" has no " + part));
    }

    /** The annotation that is nearest to the property decides. */
    private static Optional<String> pattern(Class<?> owner, Property property) {
        Stream<AnnotatedElement> around =
                Stream.concat(EventClasses.hierarchy(owner).stream(), Stream.ofNullable(owner.getPackage()));
        return Stream.concat(property.annotations.stream(), around.flatMap(each -> Stream.of(each.getAnnotations())))
                .filter(JsonbDateFormat.class::isInstance)
                .map(annotation -> ((JsonbDateFormat) annotation).value())
                .findFirst();
    }

    private static Optional<String> missing(String pattern, Class<?> type) {
        TemporalAccessor parsed;
        try {
            DateTimeFormatter format = DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
            parsed = format.parse(format.format(SAMPLE));
        } catch (IllegalArgumentException | DateTimeException e) {
            // Such as the annotation's constants, which are no patterns.
            return Optional.empty();
        }
        boolean dateTime = DATE_TIMES.contains(type);
        if ((dateTime || type == LocalDate.class) && parsed.query(TemporalQueries.localDate()) == null) {
            return Optional.of(
                    "complete date. Add what it lacks of yyyy-MM-dd, or declare a YearMonth or a LocalTime.");
        }
        if ((dateTime || type == LocalTime.class || type == OffsetTime.class)
                && parsed.query(TemporalQueries.localTime()) == null) {
            return Optional.of("complete time of day. Add HH:mm (hh needs the AM/PM marker), or declare a LocalDate.");
        }
        if ((type == OffsetDateTime.class || type == OffsetTime.class)
                && parsed.query(TemporalQueries.offset()) == null) {
            return Optional.of("offset. Add XXX, or declare a LocalDateTime or a LocalTime.");
        }
        return Optional.empty();
    }
}
