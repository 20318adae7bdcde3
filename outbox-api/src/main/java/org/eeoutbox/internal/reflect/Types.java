package org.eeoutbox.internal.reflect;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds classes without initializing them. */
public final class Types {

    private Types() {}

    /**
     * Looks for a class that may be absent.
     *
     * @param name its binary name
     * @param loader where to look
     * @return empty also if a class that it needs is absent
     */
    public static Optional<Class<?>> find(String name, @Nullable ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError absent) {
            return Optional.empty();
        }
    }

    /**
     * Tells whether a loader sees this very class.
     *
     * @param type any class
     * @param loader where to look
     * @return false also if it has another class of that name
     */
    public static boolean isVisible(Class<?> type, @Nullable ClassLoader loader) {
        return find(type.getName(), loader).filter(type::equals).isPresent();
    }

    /**
     * Drops a type's arguments.
     *
     * @param type any type
     * @return {@code Object} for a variable, a wildcard or a generic array
     */
    public static Class<?> raw(Type type) {
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> plain ? plain : Object.class;
    }
}
