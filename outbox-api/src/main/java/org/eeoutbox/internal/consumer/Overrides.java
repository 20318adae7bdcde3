package org.eeoutbox.internal.consumer;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.EventClasses;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the reflected methods that are one method to a bean's caller: its implementation, what that overrides or implements,
 * and the compiler's bridges. CDI lists most of them side by side, and each container intercepts another one.
 *
 * @param beanClass the class whose methods are searched
 */
@NullMarked
public record Overrides(Class<?> beanClass) {

    /**
     * Sorts declarations: bridges last, classes before interfaces, and subtypes first. A subtype is recognised by
     * having more supertypes.
     */
    private static final Comparator<Method> NEAREST_FIRST = Comparator.comparing(Method::isBridge)
            .thenComparing(each -> each.getDeclaringClass().isInterface())
            .thenComparingInt(
                    each -> -EventClasses.hierarchy(each.getDeclaringClass()).size());

    /**
     * Lists a method's declarations.
     *
     * @param any any declaration of the method, or a bridge
     * @return the implementation first, and bridges last
     */
    public List<Method> of(Method any) {
        List<Method> namesakes = EventClasses.hierarchy(beanClass).stream()
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(each -> each.getName().equals(any.getName()) && mayOverride(each, any))
                .toList();
        // A bridge method has no generic types, so they are taken from the method with the same erasure.
        List<List<Class<?>>> resolved = namesakes.stream()
                .filter(each -> !each.isBridge() && sameErasure(each, any))
                .map(this::parameters)
                .toList();
        List<Method> declared = namesakes.stream()
                .filter(each -> !each.isBridge() && resolved.contains(parameters(each)))
                .toList();
        List<Method> all = namesakes.stream()
                .filter(each -> declared.stream().anyMatch(other -> sameErasure(each, other)))
                .sorted(NEAREST_FIRST)
                .toList();
        return all.isEmpty() ? List.of(any) : all;
    }

    /** Replaces a type variable of a supertype with the argument that the bean gives it, if it does. */
    Type resolve(Type type) {
        if (!(type instanceof TypeVariable<?> variable)) {
            return type;
        }
        for (Class<?> subtype : EventClasses.hierarchy(beanClass)) {
            for (Type parent : Stream.concat(
                            Stream.ofNullable(subtype.getGenericSuperclass()),
                            Stream.of(subtype.getGenericInterfaces()))
                    .toList()) {
                if (parent instanceof ParameterizedType generic
                        && generic.getRawType().equals(variable.getGenericDeclaration())) {
                    int index = List.of(variable.getGenericDeclaration().getTypeParameters())
                            .indexOf(variable);
                    return resolve(generic.getActualTypeArguments()[index]);
                }
            }
        }
        return type;
    }

    private List<Class<?>> parameters(Method method) {
        return Stream.of(method.getParameters())
                .<Class<?>>map(each -> erasure(each.getParameterizedType()))
                .toList();
    }

    private Class<?> erasure(Type declared) {
        Type type = resolve(declared);
        if (type instanceof TypeVariable<?> variable) {
            return erasure(variable.getBounds()[0]);
        }
        if (type instanceof GenericArrayType array) {
            return erasure(array.getGenericComponentType()).arrayType();
        }
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private static boolean sameErasure(Method one, Method other) {
        return Arrays.equals(one.getParameterTypes(), other.getParameterTypes());
    }

    private static boolean mayOverride(Method one, Method other) {
        Method upper = one.getDeclaringClass().isAssignableFrom(other.getDeclaringClass()) ? one : other;
        Class<?> lower = (upper.equals(one) ? other : one).getDeclaringClass();
        return one.equals(other) || isOverridableIn(upper, lower);
    }

    static boolean isOverridableIn(Method method, Class<?> subclass) {
        int modifiers = method.getModifiers();
        return (modifiers & (Modifier.PRIVATE | Modifier.STATIC)) == 0
                && ((modifiers & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                        || method.getDeclaringClass().getPackage().equals(subclass.getPackage()));
    }
}
