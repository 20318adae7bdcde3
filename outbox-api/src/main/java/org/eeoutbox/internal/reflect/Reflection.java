package org.eeoutbox.internal.reflect;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Uses classes by name that the outbox cannot compile against, or that a server hides from applications. Thread-safe.
 *
 * <p>The caches keep no class loader alive. Each entry is stored with the class that it describes, so a long-lived outbox does
 * not hold an application's class. An entry consists only of JDK objects, so a server's class does not hold the outbox's loader.
 * Never put an instance of an outbox class, such as a record or a lambda, into an entry.
 */
public final class Reflection {

    private static final ClassValue<Map<String, List<Method>>> METHODS = cache(type -> new ConcurrentHashMap<>());
    private static final ClassValue<Map<String, Class<?>>> CLASSES = cache(type -> new ConcurrentHashMap<>());
    private static final ClassValue<List<Field>> FIELDS = cache(Reflection::findFields);
    private static final ClassValue<Set<String>> SUPERTYPES = cache(
            type -> EventClasses.hierarchy(type).stream().map(Class::getName).collect(Collectors.toSet()));

    private Reflection() {}

    /**
     * Whether the type is, extends or implements the named type.
     *
     * @param type any class
     * @param name a fully qualified name
     * @return false also if no such type exists
     */
    public static boolean is(Class<?> type, String name) {
        return SUPERTYPES.get(type).contains(name);
    }

    /**
     * Loads a class with the class loader of an object that can see it, and does not initialize it.
     *
     * @param name a fully qualified name
     * @param neighbour that object
     * @return the class
     * @throws ClassNotFoundException if its loader lacks the class
     */
    public static Class<?> load(String name, Object neighbour) throws ClassNotFoundException {
        Map<String, Class<?>> byName = CLASSES.get(neighbour.getClass());
        Class<?> type = byName.get(name);
        if (type == null) {
            type = Class.forName(name, false, neighbour.getClass().getClassLoader());
            byName.put(name, type);
        }
        return type;
    }

    /**
     * Implements an interface with a proxy in the interface's own class loader.
     *
     * @param type the interface
     * @param handler gets all calls
     * @return the proxy
     */
    public static Object implement(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }

    /**
     * Passes a proxy's call on to its target.
     *
     * @param method of a public interface
     * @param target the object to call
     * @param arguments as the proxy got them
     * @return its result
     * @throws Throwable what the target has thrown, unwrapped
     */
    public static @Nullable Object forward(Method method, Object target, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    /**
     * Reads a member of an annotation, whatever the annotation's visibility.
     *
     * @param annotation any annotation
     * @param name a member that it has
     * @return its value
     */
    public static Object member(Annotation annotation, String name) {
        try {
            Method member = annotation.annotationType().getMethod(name);
            member.trySetAccessible();
            return member.invoke(annotation);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read " + annotation, e);
        }
    }

    /**
     * Finds a public method of the type or of a public supertype, by its exact parameter types.
     *
     * @param type where to look
     * @param name the method's name
     * @param parameters their types
     * @return empty if there is none
     */
    public static Optional<Method> publicMethod(Class<?> type, String name, Class<?>... parameters) {
        for (Method method : methods(type, name)) {
            if (isPublic(method) && Arrays.equals(method.getParameterTypes(), parameters)) {
                return Optional.of(method);
            }
        }
        return Optional.empty();
    }

    /**
     * Calls the method that accepts the arguments, whatever its visibility. Among overloads, one with a parameter of type
     * {@code Object} is the last choice.
     *
     * @param target the object to call
     * @param name the method's name
     * @param arguments which select among overloads
     * @return its result
     * @throws ReflectiveOperationException if there is no such method, or if it throws
     */
    public static @Nullable Object call(Object target, String name, @Nullable Object... arguments)
            throws ReflectiveOperationException {
        Method method = accepting(target, name, arguments);
        if (method == null) {
            throw new NoSuchMethodException(target.getClass().getName() + '.' + name);
        }
        return method.invoke(target, arguments);
    }

    /**
     * Like {@link #call}, but a null result is a failure too.
     *
     * @param target the object to call
     * @param name the method's name
     * @param arguments which select among overloads
     * @return its result
     * @throws ReflectiveOperationException if there is no such method, or if it throws or returns null
     */
    public static Object get(Object target, String name, @Nullable Object... arguments)
            throws ReflectiveOperationException {
        Object result = call(target, name, arguments);
        if (result == null) {
            throw new ReflectiveOperationException(target.getClass().getName() + '.' + name + " has returned null.");
        }
        return result;
    }

    /**
     * Like {@link #call}, but returns null if the target is null, has no such method, or throws.
     *
     * @param target the object to call
     * @param name the method's name
     * @param arguments which select among overloads
     * @return its result, or null
     */
    public static @Nullable Object tryCall(@Nullable Object target, String name, @Nullable Object... arguments) {
        Method method = target == null ? null : accepting(target, name, arguments);
        try {
            return method == null ? null : method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    /**
     * The accessible fields of a class, followed by those of its superclasses.
     *
     * @param type any class
     * @return the same list at every call
     */
    public static List<Field> fields(Class<?> type) {
        return FIELDS.get(type);
    }

    /**
     * Finds an object's field, whatever its visibility.
     *
     * @param target the object
     * @param name the field's name
     * @return the accessible field
     * @throws NoSuchFieldException if it has none
     */
    public static Field field(Object target, String name) throws NoSuchFieldException {
        for (Field field : fields(target.getClass())) {
            if (field.getName().equals(name)) {
                return field;
            }
        }
        throw new NoSuchFieldException(target.getClass().getName() + '.' + name);
    }

    /**
     * Reads an object's field, whatever its visibility.
     *
     * @param target the object
     * @param name the field's name
     * @return its value
     * @throws ReflectiveOperationException if it has no such field
     */
    public static @Nullable Object read(Object target, String name) throws ReflectiveOperationException {
        return field(target, name).get(target);
    }

    /**
     * Copies the non-null elements of a collection or values of a map. A null container has none.
     *
     * @param container a collection, a map or null
     * @return a new list
     */
    public static List<Object> elements(@Nullable Object container) {
        List<Object> elements = new ArrayList<>();
        if (container != null) {
            elements.addAll(container instanceof Map<?, ?> map ? map.values() : (Collection<?>) container);
            elements.removeIf(Objects::isNull);
        }
        return elements;
    }

    private static @Nullable Method accepting(Object target, String name, @Nullable Object[] arguments) {
        for (Method method : methods(target.getClass(), name)) {
            if (method.getParameterCount() == arguments.length && accepts(method, arguments)) {
                return method;
            }
        }
        return null;
    }

    private static boolean accepts(Method method, @Nullable Object[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            Class<?> parameter = method.getParameterTypes()[i];
            Object argument = arguments[i];
            boolean fits = parameter.isPrimitive()
                    ? argument instanceof Number || argument instanceof Boolean
                    : argument == null || parameter.isInstance(argument);
            if (!fits) {
                return false;
            }
        }
        return true;
    }

    private static List<Method> methods(Class<?> type, String name) {
        Map<String, List<Method>> byName = METHODS.get(type);
        List<Method> known = byName.get(name);
        return known != null ? known : byName.computeIfAbsent(name, key -> findMethods(type, name));
    }

    /** Lists the overloads in the order in which they are tried. */
    private static List<Method> findMethods(Class<?> type, String name) {
        List<Method> found = new ArrayList<>();
        for (Class<?> each : EventClasses.hierarchy(type)) {
            addMethods(found, each::getMethods);
            addMethods(found, each::getDeclaredMethods);
        }
        return found.stream()
                .filter(method -> method.getName().equals(name) && method.trySetAccessible())
                .distinct()
                .sorted(Comparator.comparing((Method method) -> !isPublic(method))
                        .thenComparing(
                                method -> List.of(method.getParameterTypes()).contains(Object.class))
                        .thenComparing(Method::isBridge))
                .toList();
    }

    private static void addMethods(List<Method> found, Supplier<Method[]> listing) {
        try {
            Collections.addAll(found, listing.get());
        } catch (LinkageError absentClass) {
            // One signature names an absent class. Another listing may still have the wanted method.
        }
    }

    private static boolean isPublic(Method method) {
        return Modifier.isPublic(method.getModifiers())
                && Modifier.isPublic(method.getDeclaringClass().getModifiers());
    }

    private static List<Field> findFields(Class<?> type) {
        return EventClasses.hierarchy(type).stream()
                .filter(each -> !each.isInterface())
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .filter(Field::trySetAccessible)
                .toList();
    }

    private static <T> ClassValue<T> cache(Function<Class<?>, T> compute) {
        return new ClassValue<>() {
            @Override
            protected T computeValue(Class<?> type) {
                return compute.apply(type);
            }
        };
    }
}
