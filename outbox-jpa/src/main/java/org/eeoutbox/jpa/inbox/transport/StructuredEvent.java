package org.eeoutbox.jpa.inbox.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.payload.JsonText;
import org.eeoutbox.internal.payload.Utf8Text;
import org.jspecify.annotations.Nullable;

/**
 * A CloudEvent in structured mode: a JSON envelope in the message's body holds the attributes and the data.
 *
 * <p>The payload is {@code data} or {@code data_base64}, and a {@code ConsumerRecord} gets the attributes as
 * {@code ce_} headers. A body that is not an envelope fails its delivery. The outbox itself publishes in binary mode,
 * so a CloudEvent that is the payload of one of its messages arrives whole.
 */
public final class StructuredEvent {

    private final Object body;
    private final JsonObject envelope;

    /** Parses a body that was deserialized as text, bytes or a JSON tree. */
    StructuredEvent(Object body) {
        this.body = body;
        try {
            envelope = JsonProviders.read(JsonText.of(
                            body instanceof byte[] bytes
                                    ? bytes
                                    : body.toString().getBytes(UTF_8)))
                    .asJsonObject();
        } catch (RuntimeException e) {
            throw failure("is not a JSON object. Send one event per message, in the JSON format", e);
        }
        if (JsonValue.NULL.equals(envelope.getOrDefault("id", JsonValue.NULL))
                || Stream.of("specversion", "data", "data_base64").noneMatch(envelope::containsKey)) {
            // Without this check, a body that is no CloudEvent would be delivered as an event without data.
            throw new OutboxMessageException(
                    "A message has the content type of a structured-mode CloudEvent, but its body"
                            + " lacks 'id' or 'specversion'. Send the whole event, or the content type of its data.");
        }
    }

    /**
     * Parses a message's body if it is a structured-mode CloudEvent. The content type decides, since a structured
     * message may repeat its attributes as headers. The outbox itself always publishes in binary mode, so a CloudEvent
     * that is merely the payload of an outbox event is not unwrapped.
     *
     * @param headers gives an attribute from the message's headers, by its bare name
     * @throws OutboxMessageException if the body should be an envelope, and is none
     */
    static Optional<StructuredEvent> in(
            @Nullable String contentType, Supplier<@Nullable Object> body, Function<String, @Nullable Object> headers) {
        Object value = isContentType(contentType) ? body.get() : null;
        if (value == null) {
            return Optional.empty();
        }
        return headers.apply("aggregatetype") == null
                ? Optional.of(new StructuredEvent(value))
                : withId(value, EventAttributes.text(headers.apply("id")));
    }

    /** Parses a body as a structured-mode CloudEvent; empty unless it is one and has the given id. */
    static Optional<StructuredEvent> withId(Object body, @Nullable String id) {
        try {
            return Optional.of(new StructuredEvent(body))
                    .filter(event -> event.envelope.containsKey("specversion")
                            && Objects.equals(event.attributes().get("id"), id));
        } catch (OutboxMessageException notAnEnvelope) {
            return Optional.empty();
        }
    }

    public static boolean isContentType(@Nullable String contentType) {
        return contentType != null && contentType.toLowerCase(Locale.ROOT).startsWith("application/cloudevents");
    }

    boolean isEnvelope(@Nullable Object payload) {
        return Objects.deepEquals(body, payload);
    }

    Map<String, String> attributes() {
        Map<String, String> attributes = new HashMap<>();
        if (envelope.containsKey("data")) {
            attributes.put("datacontenttype", "application/json");
        }
        envelope.forEach((name, value) -> {
            if (!name.equals("data") && !name.equals("data_base64") && !JsonValue.NULL.equals(value)) {
                attributes.put(name, value instanceof JsonString text ? text.getString() : value.toString());
            }
        });
        return attributes;
    }

    /**
     * Returns the event's data as {@code String} or {@code byte[]} if the consumer declares that type, and otherwise in
     * the class of the message's body.
     */
    @Nullable
    Object data(Class<?> declared) {
        Class<?> type = declared == String.class || declared == byte[].class ? declared : body.getClass();
        try {
            byte[] bytes = bytes();
            if (bytes == null || type == byte[].class) {
                return bytes;
            }
            String text = Utf8Text.require(bytes);
            // String and Vert.x's JsonObject both have a constructor that takes a String.
            return declared.cast(
                    JsonValue.class.isAssignableFrom(type)
                            ? JsonProviders.read(text)
                            : type.getConstructor(String.class).newInstance(text));
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw failure(
                    "has data that cannot be read as " + type.getSimpleName() + ". Check its data or data_base64", e);
        }
    }

    private byte @Nullable [] bytes() {
        if (!JsonValue.NULL.equals(envelope.getOrDefault("data_base64", JsonValue.NULL))) {
            return Base64.getDecoder().decode(envelope.getString("data_base64"));
        }
        JsonValue data = envelope.getOrDefault("data", JsonValue.NULL);
        boolean json = envelope.getString("datacontenttype", "application/json").matches("(?i)[^;]*[/+]json\\s*(;.*)?");
        String text = !json && data instanceof JsonString string ? string.getString() : data.toString();
        return JsonValue.NULL.equals(data) ? null : text.getBytes(UTF_8);
    }

    private static OutboxMessageException failure(String what, Exception cause) {
        return new OutboxMessageException(
                "A structured-mode CloudEvent " + what + ", and deserialize it as String or byte[].", cause);
    }
}
