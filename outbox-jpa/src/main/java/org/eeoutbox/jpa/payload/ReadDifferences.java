package org.eeoutbox.jpa.payload;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.annotations;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.explicitName;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.find;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.isEnabled;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.members;
import static org.eeoutbox.jpa.payload.MappingProblems.attribute;
import static org.eeoutbox.jpa.payload.MappingProblems.names;

import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import java.lang.annotation.Annotation;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds values that Jackson would read into a class, and JSON-B would not.
 */
final class ReadDifferences {

    private static final Pattern LEADING_CAPITALS = Pattern.compile("^\\p{Lu}{2,}");

    private final Class<?> type;
    private final Collection<ReadProperty> properties;
    private final Set<String> readNames;
    private final ClassDifferences found;

    private ReadDifferences(Class<?> type, Collection<ReadProperty> properties) {
        this.type = type;
        this.properties = properties;
        this.readNames = JsonbNames.read(type);
        this.found = new ClassDifferences(type);
    }

    static ClassDifferences ofBean(Class<?> type, Collection<ReadProperty> properties) {
        ReadDifferences search = new ReadDifferences(type, properties);
        for (ReadProperty property : properties) {
            if (!property.isTransient() && !search.isSkippedByJackson(property)) {
                search.checkName(property);
                search.checkValue(property);
            }
        }
        if (!Mutators.hasCreator(type)) {
            Creators.candidates(type).forEach(search::checkCreator);
        }
        return search.found;
    }

    static ClassDifferences ofEnum(Class<?> type) {
        ClassDifferences found = new ClassDifferences(type);
        for (Method method : type.getDeclaredMethods()) {
            if (isCreator(method) && !actsLikeValueOf(method)) {
                found.add(
                        "ignores the @JsonCreator, and fails on anything but a constant's exact name",
                        "give the enum a @JsonbTypeAdapter");
            }
        }
        return found;
    }

    static ClassDifferences ofEnumKey(Class<?> type) {
        ClassDifferences found = new ClassDifferences(type);
        for (String annotation : IgnoredAnnotations.ofEnum(type)) {
            found.add("ignores " + annotation + " in a map's keys", "declare the keys as strings");
        }
        return found;
    }

    private boolean isSkippedByJackson(ReadProperty property) {
        Annotation named = find(property.annotations, "JsonProperty");
        Annotation listed = find(JacksonAnnotations.ofClass(type), "JsonIgnoreProperties");
        if (listed != null
                && names(listed).contains(property.name)
                && attribute(listed, "allowSetters").equals(false)) {
            return true;
        }
        return named == null
                ? find(property.annotations, "JsonIgnore") != null
                : attribute(named, "access").toString().equals("READ_ONLY");
    }

    private void checkName(ReadProperty property) {
        String explicit = explicitName(property.annotations, property.field);
        // A JsonbProperty states which name is meant for events, even if Jackson has another.
        String name = explicit == null || property.has(JsonbProperty.class) ? property.jsonName() : explicit;
        if (readNames.contains(name)) {
            checkCapitals(property);
        } else if (property.type != null && explicit != null) {
            found.add(
                    "does not read \"" + name + "\" into " + property.name,
                    "give " + property.name + " a public setter that is marked " + annotationFor(name));
        } else if (property.isFinal() && expectsValue(property, explicit)) {
            found.add(
                    "does not read \"" + name + "\" into the final field " + property.name,
                    "give " + property.name + " a public setter that is marked " + annotationFor(name)
                            + " and remove its 'final'");
        }
    }

    /**
     * A final field may be a constant, or derived by the creator. If it is neither, the delivery fails and names it, but only if
     * the payload has it under the name that JSON-B writes.
     */
    private boolean expectsValue(ReadProperty property, @Nullable String explicit) {
        Field field = requireNonNull(property.field);
        boolean visible = property.hasGetter || Modifier.isPublic(field.getModifiers());
        if (explicit != null && !(visible && explicit.equals(property.jsonName()))) {
            return true;
        }
        Class<?> value = field.getType();
        boolean mayBeConstant =
                value.isPrimitive() || value.isEnum() || value == String.class || value == Integer.class;
        return visible && !mayBeConstant && Creators.of(type).isEmpty();
    }

    /** Jackson 2 calls {@code setETag} for "etag", and JSON-B for "ETag". */
    private void checkCapitals(ReadProperty property) {
        Matcher capitals = LEADING_CAPITALS.matcher(property.name);
        if (property.setter == null || !capitals.find() || !hasJacksonAnnotation()) {
            return;
        }
        for (ReadProperty other : properties) {
            if (other.name.equalsIgnoreCase(property.name)
                    && (other.has(JsonbProperty.class)
                            || find(other.annotations, "Json(Property|Setter|Getter|Ignore)") != null)) {
                return;
            }
        }
        String name = capitals.group().toLowerCase(Locale.ROOT) + property.name.substring(capitals.end());
        found.add(
                "expects \"" + property.name + "\" instead of \"" + name + "\"",
                "mark " + property.setter.getName() + " " + annotationFor(name));
    }

    private void checkValue(ReadProperty property) {
        Type value = property.type;
        if (value == null
                || property.isConverted()
                || property.has(JsonbDateFormat.class)
                || CanonicalRecords.isConverted(type)) {
            return;
        }
        String fix = "give " + property.name + " a @JsonbTypeAdapter";
        Annotation format = find(property.annotations, "JsonFormat");
        if (format != null && JacksonFormats.onlyResemblesIso(format, value)) {
            found.add("ignores the @JsonFormat of " + property.name, fix);
        }
        if (value.equals(byte[].class) && hasJacksonAnnotation()) {
            found.add("cannot read " + property.name + " from Base64", fix);
        }
    }

    /** Where the libraries' defaults differ, only an annotation suggests that the payloads are Jackson's. */
    private boolean hasJacksonAnnotation() {
        return find(JacksonAnnotations.ofClass(type), ".+") != null
                || properties.stream().anyMatch(each -> find(each.annotations, ".+") != null);
    }

    private void checkCreator(Executable creator) {
        for (Parameter parameter : creator.getParameters()) {
            String name = explicitName(annotations(parameter), null);
            if (name == null && isCreator(creator) && takesWholeValue(creator)) {
                found.add("ignores the @JsonCreator that takes the whole value", "give the class a @JsonbTypeAdapter");
            } else if (name != null && !(creator instanceof Method) && !type.isRecord() && !readNames.contains(name)) {
                found.add(
                        "does not pass \"" + name + "\" to the constructor",
                        "make that constructor a public @JsonbCreator with a @JsonbProperty on each parameter");
            }
        }
    }

    private boolean takesWholeValue(Executable creator) {
        return creator.getParameterCount() == 1 && !readNames.contains(creator.getParameters()[0].getName());
    }

    private static boolean isCreator(Executable candidate) {
        Annotation creator = find(annotations(candidate), "JsonCreator");
        return creator != null && !attribute(creator, "mode").toString().equals("DISABLED");
    }

    /** Generated enums have a creator that only looks up the constants' names. A field without {@code JsonValue} may hold further codes. */
    private static boolean actsLikeValueOf(Method creator) {
        Class<?> type = creator.getDeclaringClass();
        boolean hasFields =
                Stream.of(type.getDeclaredFields()).anyMatch(each -> !Modifier.isStatic(each.getModifiers()));
        if (hasFields && members(type).stream().noneMatch(each -> isEnabled(each, "JsonValue"))) {
            return false;
        }
        Map<String, Object> constants = new HashMap<>();
        for (Object constant : type.getEnumConstants()) {
            constants.put(((Enum<?>) constant).name(), constant);
        }
        for (String name : constants.keySet()) {
            for (String text : List.of(name, name.toLowerCase(Locale.ROOT), name.toUpperCase(Locale.ROOT))) {
                if (!returnsOrRejects(creator, text, constants.get(text))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether the creator returns the expected constant, or throws if none is expected. */
    private static boolean returnsOrRejects(Method creator, String text, @Nullable Object expected) {
        try {
            creator.setAccessible(true);
            Object created = creator.invoke(null, text);
            return expected != null && expected.equals(created);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            return expected == null;
        }
    }

    private static String annotationFor(String name) {
        return "@JsonbProperty(\"" + name + "\")";
    }
}
