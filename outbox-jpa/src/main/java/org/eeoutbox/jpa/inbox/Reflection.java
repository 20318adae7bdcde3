package org.eeoutbox.jpa.inbox;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.eeoutbox.spi.EventClasses;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Uses connector classes by name: they belong to the application or the server, and this module may not see them. */
@NullMarked
final class Reflection {

    private record Signature(Class<?> type, String name, List<Class<?>> parameters) {}

    /** Each attribute of each message is read through several look-ups, which would cost more than its consumer's call. */
    private static final Map<Signature, Optional<Method>> METHODS = new ConcurrentHashMap<>();

    private static final Map<Class<?>, Set<String>> SUPERTYPES = new ConcurrentHashMap<>();

    private Reflection() {}

    static boolean is(Class<?> type, String name) {
        return SUPERTYPES
                .computeIfAbsent(
                        type,
                        key -> EventClasses.hierarchy(key).stream()
                                .map(Class::getName)
                                .collect(Collectors.toSet()))
                .contains(name);
    }

    /** Finds a method on a public supertype, since the class itself may be inaccessible. */
    static Optional<Method> method(Class<?> type, String name, Class<?>... parameters) {
        return METHODS.computeIfAbsent(
                new Signature(type, name, List.of(parameters)), key -> find(type, name, parameters));
    }

    private static Optional<Method> find(Class<?> type, String name, Class<?>... parameters) {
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
        Class<?>[] types = new Class<?>[arguments.length];
        Arrays.setAll(types, i -> arguments[i].getClass());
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
