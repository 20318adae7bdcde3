package org.eeoutbox.jpa.provider;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Calls methods of a provider that is not on the outbox's class path, by name and number of arguments. Thread-safe. */
@NullMarked
final class PublicMethods {

    private static final ClassValue<Map<String, Optional<Method>>> FOUND = new ClassValue<>() {
        @Override
        protected Map<String, Optional<Method>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private PublicMethods() {}

    /** Whether there is such a method without parameters. */
    static boolean exists(Object target, String name) {
        return find(target.getClass(), name, 0).isPresent();
    }

    static @Nullable Object call(Object target, String name, Object... arguments) throws ReflectiveOperationException {
        return find(target.getClass(), name, arguments.length)
                .orElseThrow(() -> new NoSuchMethodException(target.getClass().getName() + '.' + name))
                .invoke(target, arguments);
    }

    /** Calls a method that never returns null. */
    static Object get(Object target, String name) throws ReflectiveOperationException {
        Object result = call(target, name);
        if (result == null) {
            throw new ReflectiveOperationException(target.getClass().getName() + '.' + name + " has returned null.");
        }
        return result;
    }

    /** Implements an interface of void methods. Those that are named run the action, and the others do nothing. */
    static Object listener(Class<?> type, Set<String> methods, Runnable action) {
        Object identity = new Object();
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
            if (methods.contains(method.getName())) {
                action.run();
            }
            return method.getDeclaringClass() == Object.class ? method.invoke(identity, arguments) : null;
        });
    }

    /** The class of an application's resolver need not be public. */
    private static Optional<Method> find(Class<?> type, String name, int parameters) {
        return FOUND.get(type)
                .computeIfAbsent(
                        name + parameters,
                        key -> Arrays.stream(type.getMethods())
                                .filter(each -> each.getName().equals(name) && each.getParameterCount() == parameters)
                                .filter(Method::trySetAccessible)
                                .findFirst());
    }
}
