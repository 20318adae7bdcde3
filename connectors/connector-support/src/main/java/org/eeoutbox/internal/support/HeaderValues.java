package org.eeoutbox.internal.support;

import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.internal.payload.Utf8Text;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Presents the typed headers of JMS and RabbitMQ as text. */
@NullMarked
public final class HeaderValues {

    private HeaderValues() {}

    /**
     * Converts a value, and what it contains.
     *
     * @param value as the broker's client gives it
     * @return bytes as UTF-8, or else in Base64; a time as in RFC 3339
     */
    @SuppressWarnings("JavaUtilDate") // RabbitMQ's client has it.
    public static String text(@Nullable Object value) {
        if (value instanceof Date time) {
            return time.toInstant().toString();
        }
        if (value instanceof Collection<?> list) {
            return list.stream().map(HeaderValues::text).toList().toString();
        }
        if (value instanceof Map<?, ?> table) {
            Map<String, String> texts = new TreeMap<>();
            table.forEach((name, each) -> texts.put(text(name), text(each)));
            return texts.toString();
        }
        return value instanceof byte[] bytes ? decode(bytes) : String.valueOf(value);
    }

    private static String decode(byte[] bytes) {
        return Utf8Text.of(bytes).orElseGet(() -> Base64.getEncoder().encodeToString(bytes));
    }
}
