package org.eeoutbox.testing.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Implements wide platform interfaces of which tests need only a few methods. */
final class Proxies {
    interface Calls {
        @Nullable
        Object call(Method method, Object[] arguments) throws Throwable;
    }

    private Proxies() {}

    @SuppressWarnings("ReferenceEquality") // The proxy's own equals.
    static <T> T of(Class<T> type, Calls calls) {
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> "test " + type.getSimpleName();
            default -> calls.call(method, arguments == null ? new Object[0] : arguments);
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    static UnsupportedOperationException unsupported(Method method) {
        return unsupported(method.getDeclaringClass().getSimpleName() + '.' + method.getName());
    }

    static UnsupportedOperationException unsupported(String feature) {
        return new UnsupportedOperationException(
                feature + " needs a server. Replace the bean that uses it: @OutboxTest(exclude = ..., beans = ...)."
                        + " A @Produces field of the test can also supply what @Inject asks for.");
    }
}
