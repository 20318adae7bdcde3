package org.eeoutbox.relay.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.HeapLimit;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.payload.JsonText;

/**
 * Undoes Kafka Connect's JsonConverter. By default it writes {@code {"schema":…,"payload":…}}, and with
 * {@code schemas.enable=false} the payload alone. Either way, a column of JSON or text becomes a JSON string.
 */
final class ConnectJson {

    private static final Set<String> ENVELOPE = Set.of("schema", "payload");

    private ConnectJson() {}

    /** Whether a value begins like JsonConverter's schema envelope, or like a JSON object inside a string. */
    static boolean seemsWrapped(byte[] value) {
        return startsWith(value, "{\"schema\":{\"type\":") || startsWith(value, "\"{");
    }

    /**
     * Extracts the payload from a value that JsonConverter has written; empty for a JSON null. Any other value is
     * returned unchanged.
     */
    static Optional<byte[]> unwrap(byte[] written) {
        if (Stream.of("{\"schema\":", "\"", "null").noneMatch(start -> startsWith(written, start))) {
            return Optional.of(written);
        }
        HeapLimit.PARSE.check(written);
        String text = JsonText.ifUtf8(written).orElse(null);
        if (text == null) {
            return Optional.of(written);
        }
        try {
            // The value is wrapped in an array, so that the parser rejects trailing text.
            JsonArray values = JsonProviders.read('[' + text + ']').asJsonArray();
            if (values.size() > 1) {
                return Optional.of(written);
            }
            if (values.get(0) instanceof JsonObject object) {
                return object.keySet().equals(ENVELOPE) ? ofEnvelope(object, written) : Optional.of(written);
            }
            return content(values.get(0));
        } catch (JsonException | IllegalArgumentException notTheConverters) {
            return Optional.of(written);
        }
    }

    private static Optional<byte[]> ofEnvelope(JsonObject envelope, byte[] written) {
        JsonValue payload = envelope.getOrDefault("payload", JsonValue.NULL);
        if (envelope.isNull("schema")) {
            return content(payload);
        }
        if (!(envelope.get("schema") instanceof JsonObject schema) || !schema.containsKey("type")) {
            return Optional.of(written);
        }
        return schema.getString("type", "").equals("bytes") && payload instanceof JsonString base64
                ? Optional.of(Base64.getDecoder().decode(base64.getString()))
                : content(payload);
    }

    private static Optional<byte[]> content(JsonValue value) {
        return value.equals(JsonValue.NULL)
                ? Optional.empty()
                : Optional.of((value instanceof JsonString text ? text.getString() : value.toString()).getBytes(UTF_8));
    }

    /** Whether the bytes start with a text, ignoring a byte order mark of three bytes. */
    private static boolean startsWith(byte[] bytes, String start) {
        String head = new String(bytes, 0, Math.min(bytes.length, start.length() + 3), UTF_8);
        return head.startsWith(start, head.startsWith("\uFEFF") ? 1 : 0);
    }
}
