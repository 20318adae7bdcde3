package org.eeoutbox.jpa.inbox;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Optional;
import org.eeoutbox.spi.EventClasses;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Uses connector classes by name: they belong to the application or the server, and this module may not see them. */
@NullMarked
final class Reflection {

    private Reflection() {}

    static boolean is(Class<?> type, String name) {
        return EventClasses.hierarchy(type).stream()
                .anyMatch(each -> each.getName().equals(name));
    }

    /** Finds a method on a public supertype, since the class itself may be inaccessible. */
    static Optional<Method> method(Class<?> type, String name, Class<?>... parameters) {
        for (Class<?> each : EventClasses.hierarchy(type)) {
            if (Modifier.isPublic(each.getModifiers())) {
                try {
                    return Optional.of(each.getMethod(name, parameters));
                } catch (NoSuchMethodException | LinkageError e) {
                    // Another supertype may have it; some refer to classes that are absent.
                }
            }
        }
        return Optional.empty();
    }

    /** Null without a target or such a method, or if it throws, as JMS does for some property names. */
    static @Nullable Object call(@Nullable Object target, String name, Object... arguments) {
        Class<?>[] types = Arrays.stream(arguments).map(Object::getClass).toArray(Class<?>[]::new);
        Optional<Method> method = target == null ? Optional.empty() : method(target.getClass(), name, types);
        try {
            return method.isEmpty() ? null : method.get().invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    /** {@code Object} for a wildcard or a type variable. */
    static Class<?> raw(Type type) {
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> plain ? plain : Object.class;
    }

    /** The payload type of a message or record type, which is its last type argument. */
    static Type payloadType(Type type) {
        Type[] arguments = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
        return arguments.length == 0 ? Object.class : arguments[arguments.length - 1];
    }
}
