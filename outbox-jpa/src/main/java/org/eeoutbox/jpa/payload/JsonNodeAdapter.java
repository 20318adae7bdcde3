package org.eeoutbox.jpa.payload;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.json.JsonNumber;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.adapter.JsonbAdapter;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.payload.JsonProviders;
import org.jspecify.annotations.Nullable;

/**
 * Maps a {@link JsonNode} to the JSON that it holds. It is no serializer, because Yasson would prefer that to a property's own adapter.
 * Only {@link JacksonTrees} may name this class, since Jackson may be absent.
 */
abstract class JsonNodeAdapter<T extends JsonNode> implements JsonbAdapter<T, JsonValue> {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Created on first use, since most applications that see Jackson fire no node. */
    private static final class Writing {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }

    private final Class<T> type;

    private JsonNodeAdapter(Class<T> type) {
        this.type = type;
    }

    /** Johnzon selects an adapter by the exact type argument of its class. */
    static JsonbConfig addTo(JsonbConfig config) {
        return config.withAdapters(
                new JsonNodeAdapter<JsonNode>(JsonNode.class) {},
                new JsonNodeAdapter<ObjectNode>(ObjectNode.class) {},
                new JsonNodeAdapter<ArrayNode>(ArrayNode.class) {});
    }

    @Override
    public JsonValue adaptToJson(@Nullable T node) {
        if (node == null || node.isMissingNode()) {
            return JsonValue.NULL;
        }
        try (JsonReader reader = JsonProviders.reader(new StringReader(text(node)))) {
            return reader.readValue();
        }
    }

    private static String text(JsonNode node) {
        try {
            return Writing.MAPPER.writeValueAsString(node);
        } catch (JsonProcessingException e) {
            throw new OutboxPayloadException(
                    "A JsonNode holds an object that Jackson cannot write without the application's mapper. Convert it with"
                            + " ObjectMapper.valueToTree, or add outbox-jackson.",
                    e);
        }
    }

    /** A {@code NullNode} would not fit a property that is declared as an {@code ObjectNode}. */
    @Override
    public @Nullable T adaptFromJson(@Nullable JsonValue json) {
        return json == null || json.equals(JsonValue.NULL) ? null : type.cast(node(json));
    }

    private static JsonNode node(JsonValue json) {
        return switch (json.getValueType()) {
            case OBJECT -> {
                ObjectNode object = NODES.objectNode();
                json.asJsonObject().forEach((name, value) -> object.replace(name, node(value)));
                yield object;
            }
            case ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                json.asJsonArray().forEach(value -> array.add(node(value)));
                yield array;
            }
            case STRING -> NODES.textNode(((JsonString) json).getString());
            case NUMBER -> number(((JsonNumber) json).bigDecimalValue());
            case TRUE -> NODES.booleanNode(true);
            case FALSE -> NODES.booleanNode(false);
            case NULL -> NODES.nullNode();
        };
    }

    /** Chooses the class that Jackson's parser would, unless a double would lose digits. */
    private static JsonNode number(BigDecimal value) {
        if (value.scale() != 0) {
            double rounded = value.doubleValue();
            boolean exact = Double.isFinite(rounded)
                    && BigDecimal.valueOf(rounded).toString().equals(value.toString());
            return exact ? NODES.numberNode(rounded) : DecimalNode.valueOf(value);
        }
        BigInteger whole = value.toBigInteger();
        if (whole.bitLength() < Integer.SIZE) {
            return NODES.numberNode(whole.intValue());
        }
        return whole.bitLength() < Long.SIZE ? NODES.numberNode(whole.longValue()) : NODES.numberNode(whole);
    }
}
