package org.eeoutbox.relay.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.payload.JsonText;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A structured-mode CloudEvent in a message without its content type, as Debezium's CloudEventsConverter writes it. Only the
 * consumer's class shows whether it wants the envelope or the data. The envelope never identifies the event, so that the
 * inbox key does not depend on that class.
 *
 * <p>A class with the property {@code specversion}, {@code data} or {@code data_base64} gets the envelope. So do text,
 * bytes, maps, JSON trees, polymorphic types and an application's deserializer. An event without data arrives as a
 * tombstone, unless the envelope itself has properties of the class.
 */
@NullMarked
record UnlabelledCloudEvent(JsonObject envelope) {

    private static final List<String> REQUIRED = List.of("specversion", "id", "source", "type");
    private static final Set<String> STANDARD_ATTRIBUTES =
            Set.of("id", "source", "type", "subject", "time", "datacontenttype", "dataschema");

    static Optional<UnlabelledCloudEvent> in(byte[] payload) {
        String text = JsonText.ifUtf8(payload).orElse("");
        if (!text.contains("\"specversion\"")) {
            return Optional.empty();
        }
        return objectIn(text)
                .filter(json -> json.keySet().containsAll(REQUIRED))
                .map(UnlabelledCloudEvent::new);
    }

    private static Optional<JsonObject> objectIn(String text) {
        try {
            return JsonProviders.read(text) instanceof JsonObject json ? Optional.of(json) : Optional.empty();
        } catch (JsonException notAnObject) {
            return Optional.empty();
        }
    }

    /**
     * Whether a class with these JSON properties maps the whole CloudEvents envelope instead of its data. A lone {@code
     * id} is assumed to be an entity's. An event without data may have its fields beside the attributes.
     */
    boolean isTakenWholeBy(List<String> properties) {
        boolean hasData = envelope.containsKey("data") || envelope.containsKey("data_base64");
        return Stream.of("data", "data_base64", "specversion").anyMatch(properties::contains)
                || (envelope.keySet().containsAll(properties) && !properties.equals(List.of("id")))
                || (!hasData && hasAnyButId(properties));
    }

    /**
     * Whether a class maps the envelope although this event lacks some of its properties, which may be optional
     * attributes. A class whose fields occur in the event's data gets the data instead.
     *
     * @param known tests whether the class knows a name
     */
    boolean suitsBetterThanItsData(List<String> properties, Predicate<String> known) {
        if (!hasAnyButId(properties)) {
            return false;
        }
        boolean onlyAttributes = STANDARD_ATTRIBUTES.containsAll(properties);
        // Entities often have an id, a type or a subject. A class with only CloudEvents attributes, including a source,
        // is hardly an entity.
        boolean describesEnvelope = onlyAttributes && properties.contains("source");
        byte[] data = data();
        if (data == null) {
            return describesEnvelope;
        }
        Optional<JsonObject> fields = JsonText.ifUtf8(data).flatMap(UnlabelledCloudEvent::objectIn);
        if (fields.isEmpty()) {
            return onlyAttributes;
        }
        Set<String> read = new HashSet<>(fields.get().keySet());
        read.removeIf(known.negate());
        return read.isEmpty() || (describesEnvelope && read.equals(Set.of("id")));
    }

    private boolean hasAnyButId(List<String> properties) {
        return properties.stream().anyMatch(name -> !name.equals("id") && envelope.containsKey(name));
    }

    /**
     * Returns the event's data, or null for a tombstone. Debezium wraps the data as Kafka Connect's JsonConverter does,
     * so it is unwrapped.
     */
    byte @Nullable [] data() {
        if (envelope.get("data_base64") instanceof JsonString base64) {
            return Base64.getDecoder().decode(base64.getString());
        }
        JsonValue data = envelope.getOrDefault("data", JsonValue.NULL);
        return ConnectJson.unwrap(data.toString().getBytes(UTF_8)).orElse(null);
    }
}
