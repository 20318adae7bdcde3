package org.eeoutbox.jpa.inbox;

import static org.eeoutbox.jpa.inbox.Reflection.call;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads headers of no known transport: a map, a JSON object, or an object with an accessor for its headers. */
@NullMarked
final class GenericReader implements HeaderReader {

    static boolean isMapLike(Class<?> type) {
        return Map.class.isAssignableFrom(type)
                || Reflection.method(type, "getValue", String.class).isPresent();
    }

    @Override
    public boolean reads(Class<?> type) {
        return isMapLike(type) || accessor(type).isPresent();
    }

    @Override
    public @Nullable Object header(Object carrier, String name) {
        if (isMapLike(carrier.getClass())) {
            return carrier instanceof Map<?, ?> map ? map.get(name) : call(carrier, "getValue", name);
        }
        Object headers =
                call(carrier, accessor(carrier.getClass()).orElseThrow().getName());
        return headers == null
                ? null
                : Headers.transport(headers.getClass()).orElse(this).header(headers, name);
    }

    private static Optional<Method> accessor(Class<?> type) {
        return Stream.of("headers", "getHeaders", "getProperties")
                .flatMap(name -> Reflection.method(type, name).stream())
                .filter(method -> isMapLike(method.getReturnType())
                        || Headers.transport(method.getReturnType()).isPresent())
                .findFirst();
    }
}
