package org.eeoutbox.simulation.host;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Implements or wraps wide platform interfaces. */
public final class Proxies {

    public interface Calls {
        @Nullable
        Object call(Method method, Object[] arguments) throws Throwable;
    }

    private Proxies() {}

    @SuppressWarnings("ReferenceEquality") // The proxy's own equals.
    public static <T> T of(Class<T> type, Calls calls) {
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> "simulated " + type.getSimpleName();
            default -> calls.call(method, arguments == null ? new Object[0] : arguments);
        };
        return type.cast(Proxy.newProxyInstance(Proxies.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    public static @Nullable Object forward(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
