package org.eeoutbox.jpa.payload;

import java.lang.annotation.Annotation;
import java.nio.Buffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Sensitive;
import org.eeoutbox.internal.reflect.EventClasses;

/** Finds where JSON-B writes less or more of a class than its author evidently meant. */
final class MappingProblems {

    /** JSON-B treats these as beans, and writes {@code {"empty":false}} or the like. */
    private static final List<Class<?>> UNSUPPORTED = List.of(
            StringBuilder.class,
            StringBuffer.class,
            BaseStream.class,
            Iterator.class,
            Buffer.class,
            BitSet.class,
            Charset.class,
            Runtime.Version.class,
            Pattern.class);

    private MappingProblems() {}

    /** One message for each problem, with the class and the fix. */
    static List<String> of(Class<?> type, Collection<Property> properties, boolean customised) {
        Optional<String> tree = JacksonTrees.problem(type);
        if (tree.isPresent() && !customised) {
            return List.of(tree.get());
        }
        List<String> problems = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        List<Property> renamed = RenamedFields.of(type, properties);
        for (Property property : properties) {
            if (property.isTransient()) {
                continue;
            }
            if (property.has(AggregateId.class) && property.has(Sensitive.class)) {
                problems.add(type.getName() + "." + property.name + " is @Sensitive, but as the aggregate id it is"
                        + " published in clear text. Use an id that is not sensitive.");
            }
            if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
                if (property.field != null && property.isVisible()) {
                    problems.add("JSON-B writes only the elements of " + type.getName() + " and omits " + property.name
                            + ". Use a record that holds both.");
                }
            } else if (property.isVisible()) {
                ignoredAnnotations(type, property)
                        .findFirst()
                        .ifPresent(annotation -> problems.add("JSON-B ignores Jackson's @"
                                + annotation.annotationType().getSimpleName() + " and writes " + type.getName() + "."
                                + property.name + " into the payload as it is. Use @JsonbTransient, @JsonbProperty or"
                                + " @JsonbTypeSerializer, or add org.eeoutbox:outbox-jackson, a PayloadSerializer that"
                                + " writes events with Jackson."));
            } else if (!isIgnoredByJackson(property)
                    && !hasGetter(property, properties)
                    && !renamed.contains(property)) {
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

    /** Whether the application has told either library to omit the property, or to write something else for it. */
    static boolean isConvertedOrHidden(Class<?> type, Property property) {
        Stream<Annotation> ofClass =
                EventClasses.hierarchy(type).stream().flatMap(owner -> Stream.of(owner.getAnnotations()));
        return property.isTransient()
                || Stream.concat(property.annotations.stream(), ofClass)
                        .anyMatch(
                                annotation -> hides(annotation, property.name)
                                        || annotation
                                                .annotationType()
                                                .getSimpleName()
                                                .matches(
                                                        "Jsonb?(.*Format|TypeAdapter|TypeSerializer)|Johnzon(Ignore|Converter)"));
    }

    private static Stream<Annotation> ignoredAnnotations(Class<?> type, Property property) {
        // On a property, a list of names applies to the properties of its value.
        Stream<Annotation> own = property.annotations.stream()
                .filter(annotation -> hides(annotation, property.name)
                        || (jacksonName(annotation).endsWith("Properties")
                                && !names(annotation).isEmpty()
                                && !isForProxies(annotation)));
        Stream<Annotation> ofClass = EventClasses.hierarchy(type).stream()
                .flatMap(owner -> Stream.of(owner.getAnnotations()))
                .filter(annotation -> hides(annotation, property.name));
        Stream<Annotation> replacing = EventClasses.hierarchy(type).stream()
                .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
                .flatMap(method -> Stream.of(method.getAnnotations()))
                .filter(annotation -> jacksonName(annotation).equals("JsonValue"));
        return Stream.concat(own, Stream.concat(ofClass, replacing));
    }

    /** Whether a list of ignored properties has only those of Hibernate's proxies. */
    private static boolean isForProxies(Annotation filter) {
        return jacksonName(filter).equals("JsonIgnoreProperties")
                && Set.copyOf(names(filter)).equals(Set.of("hibernateLazyInitializer", "handler"));
    }

    /** Whether Jackson would omit or replace the property's value. By name, since Jackson is no dependency. */
    private static boolean hides(Annotation annotation, String property) {
        return switch (jacksonName(annotation)) {
            case "JsonIgnore", "JsonIgnoreType", "JsonValue" ->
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

    static String jacksonName(Annotation annotation) {
        Class<?> type = annotation.annotationType();
        return type.getName().contains(".jackson.") ? type.getSimpleName() : "";
    }

    static List<String> names(Annotation annotation) {
        return attribute(annotation, "value") instanceof String[] names ? List.of(names) : List.of();
    }

    /** False if this version of Jackson lacks the attribute. */
    static Object attribute(Annotation annotation, String name) {
        try {
            return annotation.annotationType().getMethod(name).invoke(annotation);
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }
}
