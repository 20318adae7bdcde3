package org.eeoutbox.jpa.payload;

import jakarta.json.bind.adapter.JsonbAdapter;
import java.math.BigDecimal;
import java.util.Map;
import java.util.UUID;

/**
 * Lets Johnzon read a UUID, for which it has no mapping: from the usual text, or from the two halves that Johnzon writes where
 * {@code java.util} is open to it, as on WildFly.
 */
final class JohnzonUuids implements JsonbAdapter<UUID, Object> {

    @Override
    public UUID adaptFromJson(Object json) {
        if (json instanceof Map<?, ?> halves) {
            return new UUID(half(halves, "mostSignificantBits"), half(halves, "leastSignificantBits"));
        }
        return UUID.fromString(json.toString());
    }

    private static long half(Map<?, ?> halves, String name) {
        return new BigDecimal(String.valueOf(halves.get(name))).longValueExact();
    }

    @Override
    public Object adaptToJson(UUID id) {
        throw new UnsupportedOperationException("This adapter only reads.");
    }
}
