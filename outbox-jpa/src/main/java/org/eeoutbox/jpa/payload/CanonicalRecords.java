package org.eeoutbox.jpa.payload;

import static java.util.Objects.requireNonNull;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.bind.JsonbException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.Types;
import org.jspecify.annotations.Nullable;

/**
 * Creates a record by its canonical constructor, which Yasson uses only if there is no other.
 *
 * <p>A record with several constructors still needs {@code @JsonbCreator} on the canonical one if it or an enclosing
 * record uses a JSON-B format, adapter or creator.
 */
final class CanonicalRecords {

    /** The interfaces for which Yasson creates the wrong class, each with the right one. */
    static final Map<Class<?>, Class<?>> SEQUENCED =
            Map.of(SequencedSet.class, LinkedHashSet.class, SequencedMap.class, LinkedHashMap.class);

    private CanonicalRecords() {}

    /** Yasson also needs the parameters' names, which Kotlin's compiler omits by default, and cannot create a sequenced set or map. */
    static boolean isEvident(Class<?> record) {
        Constructor<?>[] constructors = record.getDeclaredConstructors();
        return constructors.length == 1
                && Stream.of(constructors[0].getParameters())
                        .allMatch(each -> each.isNamePresent() && !SEQUENCED.containsKey(each.getType()));
    }

    /** Formats, adapters, creators and type variables are left to JSON-B. */
    static boolean supports(Class<?> type) {
        return type.isRecord()
                && type.getTypeParameters().length == 0
                && Creators.of(type).isEmpty()
                && !isConverted(type)
                && new JsonbClass(type)
                        .declared.stream()
                                .flatMap(property -> property.annotations.stream())
                                .noneMatch(CanonicalRecords::converts);
    }

    /** Whether the class or its package has a format, an adapter or a deserializer. */
    static boolean isConverted(Class<?> type) {
        return Stream.of(type.getAnnotations()).anyMatch(CanonicalRecords::converts)
                || (type.getPackage() != null
                        && Stream.of(type.getPackage().getAnnotations()).anyMatch(CanonicalRecords::converts));
    }

    static boolean converts(Annotation annotation) {
        return annotation.annotationType().getSimpleName().matches("Jsonb(.*Format|TypeAdapter|TypeDeserializer)");
    }

    static Object create(Class<?> type, JsonObject json, BiFunction<String, Type, Object> reader) {
        Map<String, Property> properties = new HashMap<>();
        new JsonbClass(type).declared.forEach(property -> properties.put(property.name, property));
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        @Nullable Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            Property property = requireNonNull(properties.get(components[i].getName()));
            JsonValue value =
                    property.isTransient() ? JsonValue.NULL : json.getOrDefault(property.writtenName(), JsonValue.NULL);
            types[i] = components[i].getType();
            // JSON-B turns null into the empty value of Optional, OptionalInt and so on.
            values[i] = value.equals(JsonValue.NULL) && !types[i].getName().startsWith("java.util.Optional")
                    ? Array.get(Array.newInstance(types[i], 1), 0)
                    : reader.apply(value.toString(), creatable(components[i].getGenericType()));
        }
        try {
            Constructor<?> canonical = type.getDeclaredConstructor(types);
            canonical.setAccessible(true);
            return canonical.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new JsonbException("The canonical constructor of " + type.getName() + " failed.", e);
        }
    }

    private static Type creatable(Type type) {
        Class<?> implementation = SEQUENCED.get(Types.raw(type));
        if (implementation == null) {
            return type;
        }
        return type instanceof ParameterizedType generic
                ? new Generic(implementation, List.of(generic.getActualTypeArguments()))
                : implementation;
    }

    private record Generic(Class<?> getRawType, List<Type> arguments) implements ParameterizedType {
        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public @Nullable Type getOwnerType() {
            return null;
        }
    }
}
