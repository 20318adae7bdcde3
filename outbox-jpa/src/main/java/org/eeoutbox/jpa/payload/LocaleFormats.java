package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbNumberFormat;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.Types;

/**
 * Finds the JSON-B formats that follow the JVM's default locale, so that one node may misread what another has written. The
 * outbox sets no locale itself, because that would misread the payloads that are already stored.
 */
final class LocaleFormats {

    /** The argument that our advice adds to a format. */
    private static final String ENGLISH = "locale = \"en\"";

    private static final Set<Class<?>> OPTIONAL_NUMBERS =
            Set.of(OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    /** The letters for names, such as those of months and zones, and for weeks, whose first day differs by country. */
    private static final Pattern LOCALIZED_LETTERS = Pattern.compile("MMM|LLL|QQQ|qqq|[GEecaBzvOYwW]|(?<!Z)ZZZZ(?!Z)");

    private LocaleFormats() {}

    /** A message for each number format without a locale, in the class's own and inherited properties. */
    static List<String> ofNumbers(Class<?> type) {
        List<String> problems = new ArrayList<>();
        for (Mapped property : properties(type)) {
            if (takesNumberFormat(property)
                    && property.formats(JsonbNumberFormat.class).stream()
                            .anyMatch(format -> format.locale().equals(JsonbNumberFormat.DEFAULT_LOCALE))) {
                problems.add(message(
                        "@JsonbNumberFormat", property, "may fail or read another number, such as 19 for \"19,99\""));
            }
        }
        return problems;
    }

    /** Whether JSON-B would apply a number format to the property's values. */
    static boolean takesNumberFormat(Mapped property) {
        return isNumber(valueClass(property.type()));
    }

    /** A message for each date pattern that needs a locale. Only for Johnzon, since Yasson ignores the default locale for dates. */
    static List<String> ofDates(Collection<Class<?>> classes) {
        List<String> problems = new ArrayList<>();
        for (Class<?> type : classes) {
            for (Mapped property : properties(type)) {
                if (isDate(Types.raw(property.type()))
                        && property.formats(JsonbDateFormat.class).stream().anyMatch(LocaleFormats::needsLocale)) {
                    problems.add(message("@JsonbDateFormat", property, "may fail or read another date"));
                }
            }
        }
        return problems;
    }

    private static String message(String annotation, Mapped property, String effect) {
        return "The " + annotation + " of " + property.owner().getName() + "." + property.name() + " has no locale, so"
                + " JSON-B uses the JVM's default, and a node with another one " + effect + ". Give the annotation the"
                + " locale in which the existing payloads were written, such as " + ENGLISH + ".";
    }

    private static boolean needsLocale(JsonbDateFormat format) {
        String pattern = format.value();
        return format.locale().equals(JsonbDateFormat.DEFAULT_LOCALE)
                && !pattern.equals(JsonbDateFormat.DEFAULT_FORMAT)
                && !pattern.equals(JsonbDateFormat.TIME_IN_MILLIS)
                && LOCALIZED_LETTERS.matcher(pattern.replaceAll("'[^']*'", " ")).find();
    }

    /** The properties that JSON-B writes or reads by its default mapping. */
    private static List<Mapped> properties(Class<?> type) {
        if (Shape.isLibrary(type) || type.isEnum()) {
            return List.of();
        }
        try {
            return findProperties(type);
        } catch (TypeNotPresentException | LinkageError e) {
            // The class names an absent optional dependency, which must not fail its events.
            return List.of();
        }
    }

    private static List<Mapped> findProperties(Class<?> type) {
        List<Mapped> mapped = new ArrayList<>();
        for (Property property : new JsonbClass(type).all()) {
            Type declared = property.isVisible() ? property.type() : property.readType;
            if (declared != null
                    && (property.isWritten() || property.isRead())
                    && property.readAnnotations().stream().noneMatch(JsonbShapes::converts)) {
                Class<?> owner = Stream.<Member>of(property.field, property.getter, property.setter)
                        .flatMap(Stream::ofNullable)
                        .findFirst()
                        .<Class<?>>map(Member::getDeclaringClass)
                        .orElse(type);
                mapped.add(new Mapped(owner, property.name, declared, property.readAnnotations()));
            }
        }
        return mapped;
    }

    /** JSON-B passes a number format on to the values of an array, an optional and a map, but not to those of a collection. */
    private static Class<?> valueClass(Type type) {
        Class<?> raw = Types.raw(type);
        if (raw.isArray()) {
            return valueClass(raw.getComponentType());
        }
        if (type instanceof ParameterizedType generic && (raw == Optional.class || Map.class.isAssignableFrom(raw))) {
            Type[] arguments = generic.getActualTypeArguments();
            return valueClass(arguments[arguments.length - 1]);
        }
        return raw;
    }

    /** An {@code Object}, which also stands for a type variable, may hold a number. */
    static boolean isNumber(Class<?> type) {
        return Number.class.isAssignableFrom(type)
                || type == Object.class
                || OPTIONAL_NUMBERS.contains(type)
                || (type.isPrimitive() && type != boolean.class && type != char.class);
    }

    static boolean isDate(Class<?> type) {
        return TemporalAccessor.class.isAssignableFrom(type)
                || Date.class.isAssignableFrom(type)
                || Calendar.class.isAssignableFrom(type);
    }

    /**
     * One property.
     *
     * @param owner the class that declares it
     * @param annotations those of its field, accessors and creator parameter
     */
    record Mapped(Class<?> owner, String name, Type type, List<Annotation> annotations) {

        /** The property's own annotations of a kind, or else the nearest one around it. */
        <A extends Annotation> List<A> formats(Class<A> kind) {
            List<A> own = annotations.stream()
                    .filter(kind::isInstance)
                    .map(kind::cast)
                    .toList();
            if (!own.isEmpty()) {
                return own;
            }
            List<AnnotatedElement> around = new ArrayList<>(List.of(owner));
            around.addAll(List.of(owner.getInterfaces()));
            around.add(owner.getPackage());
            return around.stream()
                    .flatMap(each -> Stream.ofNullable(each.getAnnotation(kind)))
                    .limit(1)
                    .toList();
        }
    }
}
