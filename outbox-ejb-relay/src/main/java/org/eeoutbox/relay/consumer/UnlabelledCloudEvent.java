package org.eeoutbox.relay.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.JsonText;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A structured-mode CloudEvent in a message without its content type, as Debezium's CloudEventsConverter writes it. Only the
 * consumer's class shows whether it wants the envelope or the data. The envelope never identifies the event, so that the
 * inbox key does not depend on that class.
 */
@NullMarked
record UnlabelledCloudEvent(JsonObject envelope) {

    private static final JsonReaderFactory READERS = Json.createReaderFactory(Map.of());
    private static final List<String> REQUIRED = List.of("specversion", "id", "source", "type");

    static Optional<UnlabelledCloudEvent> in(byte[] payload) {
        String text = JsonText.of(payload);
        if (!text.contains("\"specversion\"")) {
            return Optional.empty();
        }
        try (JsonReader reader = READERS.createReader(new StringReader(text))) {
            JsonObject json = reader.readObject();
            return json.keySet().containsAll(REQUIRED) ? Optional.of(new UnlabelledCloudEvent(json)) : Optional.empty();
        } catch (JsonException notAnObject) {
            return Optional.empty();
        }
    }

    /**
     * Whether a class with these JSON properties stands for the envelope. An id alone is taken for that of an entity. An event without
     * data may have its fields beside the attributes.
     */
    boolean isTakenWholeBy(List<String> properties) {
        boolean hasData = envelope.containsKey("data") || envelope.containsKey("data_base64");
        return Stream.of("data", "data_base64", "specversion").anyMatch(properties::contains)
                || (envelope.keySet().containsAll(properties) && !properties.equals(List.of("id")))
                || (!hasData && properties.stream().anyMatch(name -> !name.equals("id") && envelope.containsKey(name)));
    }

    /** Null for a tombstone. The converter writes the data as JsonConverter writes a value. */
    byte @Nullable [] data() {
        if (envelope.get("data_base64") instanceof JsonString base64) {
            return Base64.getDecoder().decode(base64.getString());
        }
        JsonValue data = envelope.getOrDefault("data", JsonValue.NULL);
        return ConnectJson.unwrap(data.toString().getBytes(UTF_8)).orElse(null);
    }
}
