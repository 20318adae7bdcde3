package org.eeoutbox.jpa.inbox.transport;

import static org.eeoutbox.internal.reflect.Reflection.tryCall;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/** Reads headers of no known transport: a map, a JSON object, or an object with an accessor for its headers. */
public final class GenericReader implements HeaderReader {

    public static boolean isMapLike(Class<?> type) {
        return Map.class.isAssignableFrom(type)
                || Reflection.publicMethod(type, "getValue", String.class).isPresent();
    }

    @Override
    public boolean reads(Class<?> type) {
        return isMapLike(type) || accessor(type).isPresent();
    }

    @Override
    public @Nullable Object header(Object carrier, String name) {
        if (isMapLike(carrier.getClass())) {
            return carrier instanceof Map<?, ?> map ? map.get(name) : tryCall(carrier, "getValue", name);
        }
        Object headers =
                tryCall(carrier, accessor(carrier.getClass()).orElseThrow().getName());
        return headers == null
                ? null
                : EventAttributes.transport(headers.getClass()).orElse(this).header(headers, name);
    }

    private static Optional<Method> accessor(Class<?> type) {
        return Stream.of("headers", "getHeaders", "getProperties")
                .flatMap(name -> Reflection.publicMethod(type, name).stream())
                .filter(method -> isMapLike(method.getReturnType())
                        || EventAttributes.transport(method.getReturnType()).isPresent())
                .findFirst();
    }
}
