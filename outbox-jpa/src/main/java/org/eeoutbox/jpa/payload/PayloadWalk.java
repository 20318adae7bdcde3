package org.eeoutbox.jpa.payload;

import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.io.StringReader;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.reflect.Types;
import org.jspecify.annotations.Nullable;

/** Visits a payload's values together with the types that JSON-B reads them as. What the application converts is left out. */
abstract class PayloadWalk {

    /** A property, and what the type variables of its class stand for. */
    record Place(Class<?> owner, String property, Map<Type, Type> variables) {}

    /** An object that is read as a bean or record, before its properties are visited. */
    void bean(JsonObject json, Class<?> owner) {}

    /** A value, or a map's key, that is read as an enum or a class of the JDK. */
    void scalar(JsonValue json, Class<?> type, Place place) {}

    /** A value whose structure does not fit its type. */
    void misfit(Class<?> expected, Place place) {}

    final void walk(String payload, Type type) {
        try (JsonReader reader = JsonProviders.reader(new StringReader(payload))) {
            if (reader.readValue() instanceof JsonObject object && !Shape.isLibrary(raw(type))) {
                visitBean(object, type, null);
            }
        } catch (JsonException e) {
            // Not JSON, so it has no properties.
        }
    }

    private void visit(JsonValue json, Type declared, Place place) {
        Type type = place.variables().getOrDefault(declared, declared);
        Class<?> raw = raw(type);
        if (json.equals(JsonValue.NULL) && raw.isPrimitive()) {
            misfit(raw, place);
        }
        if (json.equals(JsonValue.NULL)
                || raw == Object.class
                || JacksonTrees.isAdapted(raw)
                || CanonicalRecords.isConverted(raw)) {
            return;
        }
        if (raw == Optional.class) {
            visit(json, argument(type, 0), place);
        } else if (json instanceof JsonArray array && (raw.isArray() || Collection.class.isAssignableFrom(raw))) {
            Type element = type instanceof GenericArrayType generic
                    ? generic.getGenericComponentType()
                    : raw.isArray() ? raw.getComponentType() : argument(type, 0);
            array.forEach(each -> visit(each, element, place));
        } else if (Map.class.isAssignableFrom(raw)) {
            visitMap(json, type, place);
        } else if (raw.isEnum() || raw.isPrimitive() || raw.isArray() || Shape.isLibrary(raw)) {
            scalar(json, raw, place);
        } else if (json instanceof JsonObject object) {
            visitBean(object, type, place);
        } else {
            misfit(raw, place);
        }
    }

    /** JSON-B writes a map whose keys are objects as an array of entries. */
    private void visitMap(JsonValue json, Type type, Place place) {
        if (json instanceof JsonObject object) {
            object.forEach((key, value) -> {
                visit(JsonProviders.jsonp().createValue(key), argument(type, 0), place);
                visit(value, argument(type, 1), place);
            });
        } else if (json instanceof JsonArray entries && entries.stream().allMatch(JsonObject.class::isInstance)) {
            for (JsonObject entry : entries.getValuesAs(JsonObject.class)) {
                visit(entry.getOrDefault("key", JsonValue.NULL), argument(type, 0), place);
                visit(entry.getOrDefault("value", JsonValue.NULL), argument(type, 1), place);
            }
        } else {
            misfit(raw(type), place);
        }
    }

    private void visitBean(JsonObject json, Type type, @Nullable Place parent) {
        Class<?> owner = subtype(json, raw(type), parent);
        if (JacksonTrees.isAdapted(owner) || CanonicalRecords.isConverted(owner)) {
            return;
        }
        bean(json, owner);
        Map<Type, Type> variables = new HashMap<>();
        bind(type, parent == null ? Map.of() : parent.variables(), variables);
        for (Class<?> each = owner; each != null; each = each.getSuperclass()) {
            bind(each.getGenericSuperclass(), variables, variables);
        }
        for (Property property : Property.of(owner)) {
            String name = Mutators.writtenName(property);
            JsonValue value = json.get(name);
            if (value == null
                    || property.isTransient()
                    || property.annotations.stream().anyMatch(CanonicalRecords::converts)) {
                continue;
            }
            Place place = new Place(owner, name, variables);
            if (property.getter != null) {
                visit(value, property.getter.getGenericReturnType(), place);
            } else if (property.field != null && property.isVisible()) {
                visit(value, property.field.getGenericType(), place);
            }
        }
    }

    private Class<?> subtype(JsonObject json, Class<?> type, @Nullable Place parent) {
        JsonbTypeInfo info = type.getAnnotation(JsonbTypeInfo.class);
        if (info == null) {
            return type;
        }
        String key = info.key().isEmpty() ? JsonbTypeInfo.DEFAULT_KEY_NAME : info.key();
        Optional<JsonbSubtype> named = Stream.of(info.value())
                .filter(subtype -> subtype.alias().equals(json.getString(key, null)))
                .findFirst();
        if (named.isEmpty() && json.containsKey(key) && parent != null) {
            misfit(type, parent);
        }
        return named.filter(subtype -> subtype.type() != type)
                .<Class<?>>map(subtype -> subtype(json, subtype.type(), parent))
                .orElse(type);
    }

    private static void bind(@Nullable Type type, Map<Type, Type> outer, Map<Type, Type> variables) {
        if (type instanceof ParameterizedType generic) {
            TypeVariable<?>[] parameters = raw(generic).getTypeParameters();
            for (int i = 0; i < parameters.length; i++) {
                Type argument = generic.getActualTypeArguments()[i];
                variables.put(parameters[i], outer.getOrDefault(argument, argument));
            }
        }
    }

    private static Type argument(Type type, int index) {
        List<Type> arguments =
                type instanceof ParameterizedType generic ? List.of(generic.getActualTypeArguments()) : List.of();
        Type argument = index < arguments.size() ? arguments.get(index) : Object.class;
        return argument instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : argument;
    }

    /** Object for a type variable that nothing binds. */
    private static Class<?> raw(Type type) {
        return type instanceof GenericArrayType ? Object[].class : Types.raw(type);
    }
}
