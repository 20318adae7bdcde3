package org.eeoutbox.jpa.payload;

import static java.util.Objects.requireNonNull;

import jakarta.json.bind.annotation.JsonbTransient;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.WovenFields;
import org.jspecify.annotations.Nullable;

/** A field, a public getter or both, paired by name as in JSON-B 3.0, section 3.7.1. */
final class Property {

    final String name;
    final List<Annotation> annotations = new ArrayList<>();

    @Nullable
    Field field;

    @Nullable
    Method getter;

    private Property(String name) {
        this.name = name;
    }

    /** All properties of a class, inherited ones included. */
    static Collection<Property> of(Class<?> type) {
        Map<String, Property> found = new TreeMap<>();
        for (Class<?> owner = type; owner != null && !Shape.isLibrary(owner); owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && !WovenFields.includes(field)) {
                    // A field that a subclass hides is a property of its own.
                    String name = field.getName();
                    Property property = new Property(name);
                    property.field = field;
                    property.annotations.addAll(List.of(field.getAnnotations()));
                    found.put(found.containsKey(name) ? owner.getName() + "." + name : name, property);
                }
            }
        }
        for (Class<?> owner : EventClasses.hierarchy(type)) {
            for (Method method : owner.getDeclaredMethods()) {
                add(method, found);
            }
        }
        return found.values();
    }

    private static void add(Method method, Map<String, Property> found) {
        int modifiers = method.getModifiers();
        if (method.getParameterCount() > 0 || Modifier.isStatic(modifiers) || !Modifier.isPublic(modifiers)) {
            return;
        }
        Property property = found.get(method.getName());
        if (method.getName().matches("(get|is).*") && mayReturnApplicationObject(method)) {
            // JSON-B writes isOpen() as "open", as intended, but issuer() as "suer", except in a record.
            boolean misread = method.getName().matches("(get|is)\\p{Ll}.*")
                    && !method.getDeclaringClass().isRecord();
            if (property == null || property.getter != null || misread) {
                property = found.computeIfAbsent(propertyName(method), Property::new);
            }
            if (property.getter == null) {
                property.getter = method;
            }
        }
        if (property != null) {
            property.annotations.addAll(List.of(method.getAnnotations()));
        }
    }

    /** Of a library's getters only those such as {@code EventObject.getSource} and {@code Throwable.getCause}. */
    private static boolean mayReturnApplicationObject(Method getter) {
        return !Shape.isLibrary(getter.getDeclaringClass())
                || (!getter.getName().equals("get")
                        && (getter.getReturnType() == Object.class || getter.getReturnType() == Throwable.class));
    }

    private static String propertyName(Method getter) {
        String name = getter.getName().replaceFirst("get|is", "");
        return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    boolean has(Class<? extends Annotation> annotation) {
        return annotations.stream().anyMatch(annotation::isInstance);
    }

    /** Whether the application has asked JSON-B to omit it. */
    boolean isTransient() {
        return has(JsonbTransient.class) || (field != null && Modifier.isTransient(field.getModifiers()));
    }

    /** The declared type of the value that is written. */
    Type type() {
        return getter != null
                ? getter.getGenericReturnType()
                : requireNonNull(field).getGenericType();
    }

    /** Whether the default serializer can read it. */
    boolean isVisible() {
        return getter != null
                || (field != null
                        && (Modifier.isPublic(field.getModifiers())
                                || field.getDeclaringClass().isRecord()));
    }
}
