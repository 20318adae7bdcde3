package org.eeoutbox.jpa.wiring;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reflective access to an internal object of Payara or GlassFish. Each method throws {@link IllegalStateException} if the
 * member is missing or fails.
 */
@NullMarked
record PayaraObject(Object target) {

    private static final Map<Class<?>, Map<String, Method>> METHODS = new ConcurrentHashMap<>();
    private static final Map<Class<?>, Map<String, Optional<Field>>> FIELDS = new ConcurrentHashMap<>();

    /** Calls the method with this name and number of parameters, whatever its visibility. */
    @Nullable
    Object call(String name, @Nullable Object... arguments) {
        Method method = METHODS.computeIfAbsent(target.getClass(), type -> new ConcurrentHashMap<>())
                .computeIfAbsent(name + arguments.length, key -> method(name, arguments.length));
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot call " + method, e);
        }
    }

    /** The same for a method that never returns null. */
    PayaraObject get(String name, @Nullable Object... arguments) {
        return new PayaraObject(requireNonNull(call(name, arguments), name));
    }

    boolean is(String name) {
        return Boolean.TRUE.equals(call(name));
    }

    @Nullable
    Object read(String field) {
        try {
            return field(field).get(target);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    boolean has(String field) {
        return cached(field).isPresent();
    }

    void write(String field, @Nullable Object value) {
        try {
            field(field).set(target, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private Method method(String name, int parameters) {
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals(name) && method.getParameterCount() == parameters) {
                    method.setAccessible(true);
                    return method;
                }
            }
        }
        throw new IllegalStateException(target.getClass() + " has no method " + name);
    }

    private Field field(String name) {
        Field field =
                cached(name).orElseThrow(() -> new IllegalStateException(target.getClass() + " has no field " + name));
        field.setAccessible(true);
        return field;
    }

    private Optional<Field> cached(String name) {
        return FIELDS.computeIfAbsent(target.getClass(), type -> new ConcurrentHashMap<>())
                .computeIfAbsent(name, this::find);
    }

    private Optional<Field> find(String name) {
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    return Optional.of(field);
                }
            }
        }
        return Optional.empty();
    }
}
