package org.eeoutbox.jpa.payload;

import static org.eeoutbox.jpa.payload.MappingProblems.attribute;

import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.YearMonth;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Calendar;
import java.util.Date;
import java.util.Map;
import java.util.stream.Stream;

/** Decides whether a {@code JsonFormat} describes other JSON than JSON-B reads by default. Many only spell out ISO 8601. */
final class JacksonFormats {

    private static final String MONTH = "(yyyy|uuuu)-MM";
    private static final String DATE = MONTH + "-dd";
    private static final String TIME = "HH:mm(:ss(\\.S+)?)?";
    private static final String OFFSET = "(XXX|xxx|ZZZZZ|'Z')";
    private static final Map<Class<?>, String> ISO = Map.of(
            YearMonth.class, MONTH,
            LocalDate.class, DATE,
            LocalTime.class, TIME,
            OffsetTime.class, TIME + OFFSET,
            LocalDateTime.class, DATE + "'T'" + TIME);

    private JacksonFormats() {}

    static boolean differs(Annotation format, Type declared) {
        if (attribute(format, "with") instanceof Object[] features
                && Stream.of(features).anyMatch(each -> each.toString().matches("(ACCEPT|READ_UNKNOWN)_.*"))) {
            return true;
        }
        return hasOtherShape(format, declared);
    }

    /** Compares only the shape and the pattern, which apply to writing too. */
    static boolean hasOtherShape(Annotation format, Type declared) {
        String shape = attribute(format, "shape").toString();
        if (declared instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return !shape.equals("ARRAY") && hasOtherShape(format, arguments[arguments.length - 1]);
        }
        if (!(declared instanceof Class<?> type)) {
            return false;
        }
        if (isTime(type)) {
            String pattern = attribute(format, "pattern").toString().replaceAll("[\\[\\]]", "");
            if (isUtc(format) && !ISO.containsKey(type) && pattern.contains(":ss")) {
                // All these write UTC's offset as Z.
                pattern = pattern.replaceFirst("X+$", "XXX");
            }
            return shape.matches("NUMBER.*|ARRAY")
                    || (!pattern.isEmpty() && !pattern.matches(ISO.getOrDefault(type, DATE + "'T'" + TIME + OFFSET)));
        }
        if (type.isEnum() || type == boolean.class || type == Boolean.class) {
            return shape.matches("NUMBER.*|ARRAY|OBJECT");
        }
        return shape.equals("ARRAY") && !type.isArray() && !Shape.isLibrary(type);
    }

    /** Whether a pattern only resembles ISO 8601: it marks a local time with a literal Z, or omits an instant's seconds. */
    static boolean onlyResemblesIso(Annotation format, Type declared) {
        String pattern = attribute(format, "pattern").toString();
        boolean local = !isUtc(format) && !attribute(format, "timezone").equals("##default");
        return (local && pattern.endsWith("'Z'"))
                || (DeclaredTypes.elementClass(declared) == Instant.class
                        && !pattern.isEmpty()
                        && !pattern.contains(":ss"));
    }

    private static boolean isUtc(Annotation format) {
        return attribute(format, "timezone").toString().matches("Z|(Etc/)?(UTC|GMT)([+-]00?(:?00)?)?");
    }

    private static boolean isTime(Class<?> type) {
        return Stream.of(TemporalAccessor.class, TemporalAmount.class, Date.class, Calendar.class)
                .anyMatch(each -> each.isAssignableFrom(type));
    }
}
