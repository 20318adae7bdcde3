package org.eeoutbox.jpa.payload;

import jakarta.json.JsonNumber;
import jakarta.json.JsonValue;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.eeoutbox.internal.payload.ValueMismatchException;

/**
 * Yasson reads 12.5 into an int or a long as 12, and a number that is too large as another number. The walk throws
 * {@link ValueMismatchException} for the first such value.
 *
 * <p>A number is not checked if its property has a number format or a converter, or if the consumer's parameter is a
 * collection.
 */
final class TruncationSearch extends PayloadWalk {

    private static final Set<Type> INTS = Set.of(int.class, Integer.class, OptionalInt.class);
    private static final Set<Type> LONGS = Set.of(long.class, Long.class, OptionalLong.class);

    /** What follows a name, unless that is null. The group has the digits of an integer. */
    private static final Pattern VALUE = Pattern.compile("\\s*:\\s*+(?!null)(?:-?(\\d++)(?![.eE]))?");

    /** How many digits always fit into a type. Empty if Yasson does not truncate it. */
    static Optional<Integer> safeDigits(Type type) {
        return INTS.contains(type) ? Optional.of(9) : LONGS.contains(type) ? Optional.of(18) : Optional.empty();
    }

    /**
     * Whether a property's value is neither null nor an integer that is sure to fit. The walk costs about as much as
     * reading the payload, and this spares it for the others.
     *
     * @param digits by JSON name in quotes, see {@link #safeDigits}
     */
    static boolean isNeeded(String json, Map<String, Integer> digits) {
        for (Map.Entry<String, Integer> safe : digits.entrySet()) {
            String name = safe.getKey();
            for (int at = json.indexOf(name); at >= 0; at = json.indexOf(name, at + 1)) {
                var value = VALUE.matcher(json).region(at + name.length(), json.length());
                if (value.lookingAt() && (value.start(1) < 0 || value.end(1) - value.start(1) > safe.getValue())) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    void scalar(JsonValue json, Class<?> type, Place place) {
        try {
            if (json instanceof JsonNumber number && INTS.contains(type)) {
                number.intValueExact();
            } else if (json instanceof JsonNumber number && LONGS.contains(type)) {
                number.longValueExact();
            }
        } catch (ArithmeticException e) {
            throw new ValueMismatchException(place.owner(), place.property(), type);
        }
    }
}
