package org.eeoutbox.console;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads results by their components, so that templates and JSON see the same names. */
final class Records {

    private Records() {}

    /** The components in their order, with optionals unwrapped. */
    static Map<String, @Nullable Object> components(Record source) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (RecordComponent component : source.getClass().getRecordComponents()) {
            values.put(component.getName(), value(source, component));
        }
        return values;
    }

    static @Nullable Object value(Object source, RecordComponent component) {
        try {
            return unwrap(component.getAccessor().invoke(source));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read " + component, e);
        }
    }

    private static @Nullable Object unwrap(@Nullable Object value) {
        if (value instanceof OptionalLong number) {
            return number.isPresent() ? number.getAsLong() : null;
        } else if (value instanceof OptionalInt number) {
            return number.isPresent() ? number.getAsInt() : null;
        }
        return value instanceof Optional<?> optional ? optional.orElse(null) : value;
    }
}
