package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where JSON-B needs help or a check to read a type and its parts. Not changed after its construction. */
final class ReadPlan {

    /** The JSON names of properties that JSON-B may skip silently, each with its class. */
    final Map<String, Class<?>> doubtful = new HashMap<>();

    /** Whether it includes a record that JSON-B cannot create by itself. */
    boolean ambiguousRecord;

    /** The declared classes that JSON-B maps by itself, each with the first property that has it. */
    final Map<Class<?>, String> parts = new LinkedHashMap<>();

    /** The properties with time zones as map keys, which JSON-B writes by their {@code toString()}. */
    final List<String> zoneKeys = new ArrayList<>();

    /** The declared types, each with its property, in which a wildcard stands for the type of a whole member. */
    final List<String> wildcards = new ArrayList<>();

    private record Visit(Type type, boolean mapped) {}

    private final Set<Visit> visited = new HashSet<>();

    ReadPlan(Type type) {
        visit(type, type.getTypeName());
    }

    /** The {@link #parts} of a type; none if one of them names an absent optional dependency. */
    static Set<Class<?>> partsOf(Type type) {
        try {
            return new ReadPlan(type).parts.keySet();
        } catch (TypeNotPresentException | LinkageError e) {
            return Set.of();
        }
    }

    /** The origin is null for the bound of a type variable, and for what the application's own serializer writes. */
    private void visit(Type type, @Nullable String origin) {
        if (!visited.add(new Visit(type, origin != null))) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            visitErased((Class<?>) generic.getRawType(), origin);
            if (origin != null
                    && generic.getRawType() instanceof Class<?> raw
                    && Map.class.isAssignableFrom(raw)
                    && generic.getActualTypeArguments()[0].equals(TimeZone.class)) {
                zoneKeys.add(origin);
            }
            if (origin != null && hasWildcardMember(generic)) {
                wildcards.add(generic.getTypeName() + " in " + origin);
            }
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> visit(argument, origin));
        } else if (type instanceof WildcardType wildcard) {
            Stream.of(wildcard.getUpperBounds()).forEach(bound -> visit(bound, origin));
        } else if (type instanceof TypeVariable<?> variable) {
            Stream.of(variable.getBounds()).forEach(bound -> visit(bound, null));
        } else if (type instanceof GenericArrayType array) {
            visit(array.getGenericComponentType(), origin);
        } else if (type instanceof Class<?> plain) {
            if (plain.isArray()) {
                visit(plain.getComponentType(), origin);
            } else {
                visitErased(plain, origin);
                if (DeclaredTypes.isContainer(plain) && plain.getTypeParameters().length > 0) {
                    // The elements of a raw type.
                    visit(Object.class, origin);
                }
            }
        }
    }

    private static boolean hasWildcardMember(ParameterizedType type) {
        Class<?> raw = (Class<?>) type.getRawType();
        Type[] arguments = type.getActualTypeArguments();
        return !Shape.isLibrary(raw)
                && IntStream.range(0, arguments.length)
                        .filter(index -> arguments[index] instanceof WildcardType)
                        .mapToObj(index -> raw.getTypeParameters()[index])
                        .anyMatch(variable -> Stream.of(raw.getDeclaredFields())
                                .anyMatch(field -> field.getGenericType().equals(variable)));
    }

    private void visitErased(Class<?> type, @Nullable String origin) {
        if (type.isEnum()
                || JacksonTrees.isAdapted(type)
                || type.isAnnotationPresent(JsonbTypeAdapter.class)
                || type.isAnnotationPresent(JsonbTypeDeserializer.class)) {
            return;
        }
        if (origin != null) {
            parts.putIfAbsent(type, origin);
        }
        if (!Shape.isLibrary(type)) {
            visitClass(type, type.isAnnotationPresent(JsonbTypeSerializer.class) ? null : origin);
        }
    }

    private void visitClass(Class<?> type, @Nullable String origin) {
        Collection<Property> properties = Property.of(type);
        ambiguousRecord |= type.isRecord() && !Mutators.hasCreator(type) && !CanonicalRecords.isEvident(type);
        Mutators.doubtful(type, properties).forEach(name -> doubtful.putIfAbsent(name, type));
        for (Property property : properties) {
            if (property.isTransient()
                    || property.has(JsonbTypeAdapter.class)
                    || property.has(JsonbTypeDeserializer.class)) {
                continue;
            }
            String place = origin == null || property.has(JsonbTypeSerializer.class)
                    ? null
                    : type.getName() + "." + property.name;
            if (property.getter != null) {
                visit(property.getter.getGenericReturnType(), place);
            } else if (property.field != null && property.isVisible()) {
                visit(property.field.getGenericType(), place);
            }
        }
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            if (owner.getGenericSuperclass() instanceof ParameterizedType parent) {
                Stream.of(parent.getActualTypeArguments()).forEach(argument -> visit(argument, origin));
            }
        }
        JsonbTypeInfo subtypes = type.getAnnotation(JsonbTypeInfo.class);
        if (subtypes != null) {
            Stream.of(subtypes.value()).forEach(subtype -> visit(subtype.type(), origin));
        }
    }
}
