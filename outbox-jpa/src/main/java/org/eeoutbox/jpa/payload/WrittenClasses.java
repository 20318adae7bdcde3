package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.eeoutbox.internal.log.Log;

/** Finds the application's classes that JSON-B writes by its default mapping, among an event class and its declared parts. */
final class WrittenClasses {
    private final Set<Class<?>> visited = new HashSet<>();
    private final Set<Class<?>> found = new LinkedHashSet<>();

    private WrittenClasses() {}

    static Set<Class<?>> of(Class<?> eventClass) {
        WrittenClasses search = new WrittenClasses();
        search.visit(eventClass);
        return search.found;
    }

    private void visit(Type type) {
        if (type instanceof ParameterizedType generic) {
            visit(generic.getRawType());
            visitArguments(generic);
        } else if (type instanceof WildcardType wildcard) {
            visit(wildcard.getUpperBounds()[0]);
        } else if (type instanceof GenericArrayType array) {
            visit(array.getGenericComponentType());
        } else if (type instanceof Class<?> plain && visited.add(plain)) {
            try {
                visitClass(plain);
            } catch (RuntimeException | LinkageError e) {
                // For example, the class names an absent optional dependency. That must not fail its events.
                Log.named("org.eeoutbox.capture")
                        .log(System.Logger.Level.DEBUG, "Could not check the class " + plain.getName(), e);
            }
        }
    }

    /** A typed id, such as {@code Id<Order>}, holds no value of its argument. */
    private void visitArguments(ParameterizedType type) {
        Class<?> raw = (Class<?>) type.getRawType();
        if (DeclaredTypes.isContainer(raw)
                || Property.of(raw).stream()
                        .anyMatch(each -> each.isVisible() && !each.isTransient() && holdsArgument(each.type()))) {
            List.of(type.getActualTypeArguments()).forEach(this::visit);
        }
    }

    private static boolean holdsArgument(Type type) {
        if (type instanceof ParameterizedType generic) {
            return generic.getRawType() != Class.class
                    && List.of(generic.getActualTypeArguments()).stream().anyMatch(WrittenClasses::holdsArgument);
        }
        return !(type instanceof Class<?>);
    }

    private void visitClass(Class<?> type) {
        if (type.isArray()) {
            visit(type.getComponentType());
            return;
        }
        if (type.isPrimitive() || Shape.isLibrary(type) || new Shape(type).customised) {
            return;
        }
        List<Property> properties = type.isEnum() ? List.of() : List.copyOf(Property.of(type));
        found.add(type);
        for (Property property : properties) {
            if (property.isVisible()
                    && !property.isTransient()
                    && !property.has(JsonbTypeAdapter.class)
                    && !property.has(JsonbTypeSerializer.class)) {
                visit(property.type());
            }
        }
        visitHierarchy(type);
    }

    private void visitHierarchy(Class<?> type) {
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            if (owner.getGenericSuperclass() instanceof ParameterizedType parent) {
                visitArguments(parent);
            }
        }
        if (type.isSealed() && !type.isEnum()) {
            List.of(type.getPermittedSubclasses()).forEach(this::visit);
        }
        JsonbTypeInfo subtypes = type.getAnnotation(JsonbTypeInfo.class);
        if (subtypes != null) {
            List.of(subtypes.value()).forEach(subtype -> visit(subtype.type()));
        }
    }
}
