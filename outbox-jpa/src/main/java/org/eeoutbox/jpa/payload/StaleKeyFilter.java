package org.eeoutbox.jpa.payload;

import jakarta.json.stream.JsonGenerator;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Deque;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/**
 * Works around a fault of Yasson 3.0.4. After an object that has only its {@code @JsonbTypeInfo} key, Yasson writes that key
 * again before the next element of an array or the next value of a map. This drops the key there. JSON allows none in those
 * places, so whatever can be written without the filter is the same with it.
 */
final class StaleKeyFilter implements InvocationHandler {

    private enum Scope {
        OBJECT,
        ARRAY
    }

    private final JsonGenerator target;
    private final Deque<Scope> scopes = new ArrayDeque<>();
    private boolean afterKey;

    /** Yasson writes a type's key and its alias in one call, unlike other properties. */
    private @Nullable Object typeKey;

    private StaleKeyFilter(JsonGenerator target) {
        this.target = target;
    }

    /** For one payload. */
    static JsonGenerator around(JsonGenerator target) {
        return (JsonGenerator) Proxy.newProxyInstance(
                StaleKeyFilter.class.getClassLoader(),
                new Class<?>[] {JsonGenerator.class},
                new StaleKeyFilter(target));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        String name = method.getName();
        Object first = arguments == null ? null : arguments[0];
        boolean stale = (afterKey || scopes.peek() == Scope.ARRAY) && typeKey != null && typeKey.equals(first);
        if (stale && name.equals("writeKey")) {
            return proxy;
        }
        if (stale && name.equals("writeNull")) {
            return ((JsonGenerator) proxy).writeNull();
        }
        Object result = Reflection.forward(method, target, arguments);
        if (!name.startsWith("write")) {
            return result;
        }
        afterKey = name.equals("writeKey");
        switch (name) {
            case "writeStartObject" -> scopes.push(Scope.OBJECT);
            case "writeStartArray" -> scopes.push(Scope.ARRAY);
            case "writeEnd" -> scopes.poll();
            default -> typeKey = method.getParameterCount() == 2 ? first : typeKey;
        }
        return proxy;
    }
}
