package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Where JSON-B needs help or a check to read a type and its parts. Not changed after its construction. */
final class ReadPlan {

    /** The JSON names of properties that JSON-B may skip silently, each with its class. */
    final Map<String, Class<?>> doubtful = new HashMap<>();

    /** Whether it includes a record among whose constructors JSON-B cannot choose. */
    boolean ambiguousRecord;

    private final Set<Type> visited = new HashSet<>();

    ReadPlan(Type type) {
        visit(type);
    }

    private void visit(Type type) {
        if (!visited.add(type)) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            visit(generic.getRawType());
            Stream.of(generic.getActualTypeArguments()).forEach(this::visit);
        } else if (type instanceof WildcardType wildcard) {
            Stream.of(wildcard.getUpperBounds()).forEach(this::visit);
        } else if (type instanceof TypeVariable<?> variable) {
            Stream.of(variable.getBounds()).forEach(this::visit);
        } else if (type instanceof GenericArrayType array) {
            visit(array.getGenericComponentType());
        } else if (type instanceof Class<?> plain) {
            if (plain.isArray()) {
                visit(plain.getComponentType());
            } else if (!plain.isEnum()
                    && !Shape.isLibrary(plain)
                    && !plain.isAnnotationPresent(JsonbTypeAdapter.class)
                    && !plain.isAnnotationPresent(JsonbTypeDeserializer.class)) {
                visitClass(plain);
            }
        }
    }

    private void visitClass(Class<?> type) {
        Collection<Property> properties = Property.of(type);
        ambiguousRecord |= type.isRecord() && type.getDeclaredConstructors().length > 1 && !Mutators.hasCreator(type);
        Mutators.doubtful(type, properties).forEach(name -> doubtful.putIfAbsent(name, type));
        for (Property property : properties) {
            if (property.isTransient()
                    || property.has(JsonbTypeAdapter.class)
                    || property.has(JsonbTypeDeserializer.class)) {
                continue;
            }
            if (property.getter != null) {
                visit(property.getter.getGenericReturnType());
            } else if (property.field != null && property.isVisible()) {
                visit(property.field.getGenericType());
            }
        }
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            if (owner.getGenericSuperclass() instanceof ParameterizedType parent) {
                Stream.of(parent.getActualTypeArguments()).forEach(this::visit);
            }
        }
        JsonbTypeInfo subtypes = type.getAnnotation(JsonbTypeInfo.class);
        if (subtypes != null) {
            Stream.of(subtypes.value()).forEach(subtype -> visit(subtype.type()));
        }
    }
}
