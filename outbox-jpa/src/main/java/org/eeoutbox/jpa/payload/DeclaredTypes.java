package org.eeoutbox.jpa.payload;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Looks into the containers that properties declare. */
final class DeclaredTypes {

    private DeclaredTypes() {}

    static boolean isContainer(Class<?> type) {
        return Shape.isLibrary(type)
                && (type == Optional.class
                        || Collection.class.isAssignableFrom(type)
                        || Map.class.isAssignableFrom(type));
    }

    /** Returns the class of a value, or of the elements of an array, a collection or an optional. Object stands for an unknown one. */
    static Class<?> elementClass(Type type) {
        if (type instanceof ParameterizedType generic) {
            Class<?> raw = (Class<?>) generic.getRawType();
            Type[] arguments = generic.getActualTypeArguments();
            return isContainer(raw) && arguments.length == 1 ? elementClass(arguments[0]) : raw;
        }
        if (type instanceof Class<?> plain) {
            return plain.isArray() ? elementClass(plain.getComponentType()) : plain;
        }
        return Object.class;
    }
}
