package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Types;
import org.jspecify.annotations.Nullable;

/** Finds values that JSON-B writes by their own class, but reads by the one that is declared. Thread-safe. */
final class DeclaredTypes {

    /**
     * What a property declares.
     *
     * @param type of its value, or of the innermost elements if that is a container
     * @param origin its class and name
     */
    record Declared(Type type, String origin) {

        /** Replaces a type variable by the argument with which the property's owner is declared. */
        Declared within(@Nullable Declared owner) {
            return type instanceof TypeVariable<?> && owner != null
                    ? new Declared(substitute(type, owner.type), origin)
                    : this;
        }
    }

    private record Use(Declared declared, Class<?> actual) {}

    private final Map<Use, Optional<String>> problems = new ConcurrentHashMap<>();

    /** The type is that of the property's getter or field. */
    static Declared of(Class<?> owner, String property, Type type) {
        return new Declared(inherited(innermost(type), owner), owner.getName() + "." + property);
    }

    static boolean isContainer(Class<?> type) {
        return Shape.isLibrary(type)
                && (type == Optional.class
                        || Collection.class.isAssignableFrom(type)
                        || Map.class.isAssignableFrom(type));
    }

    /** A message with the cause and the fix. */
    Optional<String> problem(Declared declared, Class<?> actual) {
        Class<?> raw = Types.raw(declared.type());
        return raw == actual || raw == Object.class || !raw.isAssignableFrom(actual)
                ? Optional.empty()
                : problems.computeIfAbsent(
                        new Use(declared, actual),
                        use -> reason(raw, actual)
                                .map(reason -> ReadProblems.message(actual, declared.origin(), reason)));
    }

    private static Optional<String> reason(Class<?> declared, Class<?> actual) {
        if (declared == Date.class) {
            return Optional.of("JSON-B reads it as a java.util.Date, which may fail or lose precision. Declare the"
                    + " value's own type, or fire new Date(value.getTime()).");
        }
        if (Shape.isLibrary(declared)
                || declared.isEnum()
                || declared.isAnnotationPresent(JsonbTypeDeserializer.class)) {
            return Optional.empty();
        }
        List<Class<?>> listed = EventClasses.hierarchy(actual).stream()
                .flatMap(owner -> Stream.ofNullable(owner.getAnnotation(JsonbTypeInfo.class)))
                .flatMap(info -> Stream.of(info.value()))
                .<Class<?>>map(subtype -> subtype.type())
                .toList();
        // The deployment has reported an abstract type that lists no subclasses.
        if (listed.contains(actual) || (listed.isEmpty() && Modifier.isAbstract(declared.getModifiers()))) {
            return Optional.empty();
        }
        List<String> lost = Property.of(actual).stream()
                .filter(property -> property.field != null
                        && !property.field.getDeclaringClass().isAssignableFrom(declared)
                        && property.isVisible()
                        && !property.isTransient())
                .map(property -> property.name)
                .toList();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("JSON-B reads it as a " + declared.getName() + ", without " + lost
                        + ". List the subclass in @JsonbTypeInfo.");
    }

    private static Type innermost(Type type) {
        if (type instanceof ParameterizedType generic && isContainer(Types.raw(generic))) {
            Type[] arguments = generic.getActualTypeArguments();
            return innermost(arguments[arguments.length - 1]);
        } else if (type instanceof WildcardType wildcard) {
            return innermost(wildcard.getUpperBounds()[0]);
        } else if (type instanceof GenericArrayType array) {
            return innermost(array.getGenericComponentType());
        }
        return type instanceof Class<?> plain && plain.isArray() ? innermost(plain.getComponentType()) : type;
    }

    /** Replaces a type variable of a superclass by what the owner passes for it. */
    private static Type inherited(Type type, Class<?> owner) {
        Class<?> parent = owner.getSuperclass();
        return parent == null ? type : substitute(inherited(type, parent), owner.getGenericSuperclass());
    }

    private static Type substitute(Type type, Type owner) {
        if (owner instanceof ParameterizedType generic) {
            int index = List.<Type>of(Types.raw(generic).getTypeParameters()).indexOf(type);
            return index < 0 ? type : innermost(generic.getActualTypeArguments()[index]);
        }
        return type;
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
