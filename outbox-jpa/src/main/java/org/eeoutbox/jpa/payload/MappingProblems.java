package org.eeoutbox.jpa.payload;

import java.lang.annotation.Annotation;
import java.nio.Buffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import org.eeoutbox.spi.EventClasses;

/** Finds where JSON-B writes less or more of a class than its author evidently meant. */
final class MappingProblems {

    /** JSON-B treats these as beans, and writes {@code {"empty":false}} or the like. */
    private static final List<Class<?>> UNSUPPORTED = List.of(
            StringBuilder.class, StringBuffer.class, BaseStream.class, Iterator.class, Buffer.class, BitSet.class);

    private MappingProblems() {}

    /** One message for each problem, with the class and the fix. */
    static List<String> of(Class<?> type, Collection<Property> properties, boolean customised) {
        List<String> problems = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        for (Property property : properties) {
            if (property.isTransient()) {
                continue;
            }
            if (property.isVisible()) {
                annotations(type, property)
                        .filter(annotation -> hides(annotation, property.name))
                        .findFirst()
                        .ifPresent(annotation -> problems.add("JSON-B ignores Jackson's @"
                                + annotation.annotationType().getSimpleName() + " and writes " + type.getName() + "."
                                + property.name + " into the payload. Use @JsonbTransient or @JsonbTypeSerializer, or"
                                + " provide a PayloadSerializer bean that uses Jackson."));
            } else if (!isIgnoredByJackson(property) && !hasGetter(property, properties)) {
                dropped.add(property.name);
            }
        }
        if (!dropped.isEmpty()) {
            problems.add(
                    "JSON-B omits the fields " + dropped + " of " + type.getName() + " from the payload. Make the"
                            + " class a record or add public getters (getX); mark a field @JsonbTransient to omit it on purpose.");
        }
        if (UNSUPPORTED.stream().anyMatch(unsupported -> unsupported.isAssignableFrom(type))) {
            problems.add("JSON-B omits the content of a " + type.getName()
                    + " from the payload. Use a String, a List or a byte[].");
        }
        return customised ? List.of() : problems;
    }

    /** As {@code getURL} for {@code url}. */
    private static boolean hasGetter(Property field, Collection<Property> properties) {
        return properties.stream().anyMatch(other -> other.getter != null && other.name.equalsIgnoreCase(field.name));
    }

    static boolean isIgnoredByJackson(Property property) {
        return property.annotations.stream()
                .anyMatch(annotation -> jacksonName(annotation).matches("JsonIgnore|JsonBackReference")
                        && hides(annotation, property.name));
    }

    private static Stream<Annotation> annotations(Class<?> type, Property property) {
        return Stream.concat(
                property.annotations.stream(),
                EventClasses.hierarchy(type).stream().flatMap(owner -> Stream.of(owner.getAnnotations())));
    }

    /** Whether Jackson would omit or replace the property's value. By name, since Jackson is no dependency. */
    private static boolean hides(Annotation annotation, String property) {
        return switch (jacksonName(annotation)) {
            case "JsonIgnore", "JsonIgnoreType" ->
                attribute(annotation, "value").equals(true);
            case "JsonIgnoreProperties" ->
                names(annotation).contains(property)
                        && attribute(annotation, "allowGetters").equals(false);
            case "JsonIncludeProperties" -> !names(annotation).contains(property);
            case "JsonProperty" -> attribute(annotation, "access").toString().equals("WRITE_ONLY");
            case "JsonBackReference", "JsonFilter", "JsonSerialize", "JsonView" -> true;
            default -> false;
        };
    }

    private static String jacksonName(Annotation annotation) {
        Class<?> type = annotation.annotationType();
        return type.getName().contains(".jackson.") ? type.getSimpleName() : "";
    }

    private static List<String> names(Annotation annotation) {
        return attribute(annotation, "value") instanceof String[] names ? List.of(names) : List.of();
    }

    /** False if this version of Jackson lacks the attribute. */
    private static Object attribute(Annotation annotation, String name) {
        try {
            return annotation.annotationType().getMethod(name).invoke(annotation);
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }
}
