package org.eeoutbox.jpa.capture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import jakarta.json.bind.serializer.JsonbSerializer;
import jakarta.json.bind.serializer.SerializationContext;
import jakarta.json.stream.JsonGenerator;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.Sensitive;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events that hold Jackson's trees, written by JSON-B in strict mode. */
@NullMarked
class JsonNodeTest {

    private static final Logger LOG = Logger.getLogger("org.eeoutbox.capture");
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final String TOTAL = "{\"total\":42}";

    private final ObjectNode total = NODES.objectNode().put("total", 42);
    private final JsonbPayloadSerializer serializer = new JsonbPayloadSerializer();
    private final List<String> warnings = new ArrayList<>();

    public record Exported(@Nullable JsonNode payload) {}

    public record Untyped(Object payload) {}

    public record OfJackson3(tools.jackson.databind.JsonNode payload) {}

    public record Card(@Sensitive String number) {}

    public record Nested(
            ObjectNode object,
            ArrayNode array,
            List<JsonNode> list,
            Map<String, JsonNode> map,
            Optional<JsonNode> maybe) {}

    public static class Converted {
        @JsonbTypeAdapter(AsText.class)
        public @Nullable JsonNode adapted;

        @JsonbTypeSerializer(AsSize.class)
        public @Nullable JsonNode serialized;
    }

    public static class AsText implements JsonbAdapter<JsonNode, String> {
        @Override
        public String adaptToJson(JsonNode node) {
            return node.toString();
        }

        @Override
        public JsonNode adaptFromJson(String text) throws IOException {
            return new ObjectMapper().readTree(text);
        }
    }

    public static class AsSize implements JsonbSerializer<JsonNode> {
        @Override
        public void serialize(JsonNode node, JsonGenerator generator, SerializationContext context) {
            generator.write(node.size());
        }
    }

    @BeforeEach
    void listen() {
        LOG.setFilter(line -> !warnings.add(new SimpleFormatter().formatMessage(line)));
    }

    @AfterEach
    void stopListening() {
        LOG.setFilter(null);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TOTAL,
                "{}",
                "[]",
                "{\"z\":null,\"a\":[true,false,null,{\"b\":\"ü\\\"\"}]}",
                "[2147483647,2147483648,9223372036854775807,9223372036854775808,19.99]",
                "\"text\"",
                "42",
                "true"
            })
    void theContentArrives(String json) throws IOException {
        Exported event = new Exported(new ObjectMapper().readTree(json));

        String payload = fire(event);

        assertThat(payload).isEqualTo("{\"payload\":" + json + "}");
        assertThat(read(payload, Exported.class)).isEqualTo(event);
        assertThat(warnings).isEmpty();
    }

    @Test
    void numbersKeepTheirDigits() {
        JsonNode numbers = NODES.arrayNode()
                .add(new BigDecimal("19.90"))
                .add(new BigDecimal("0.12345678901234567890123"))
                .add(1L);

        assertThat(read(fire(new Exported(numbers)), Exported.class).payload())
                .hasToString("[19.90,0.12345678901234567890123,1]");
        assertThat(warnings).isEmpty();
    }

    @Test
    void subclassesAndContainersArriveToo() {
        Nested event = new Nested(
                total, NODES.arrayNode().add(1), List.of(total, total), Map.of("a", total), Optional.of(total));

        assertThat(read(fire(event), Nested.class)).isEqualTo(event);
        assertThat(warnings).isEmpty();
    }

    @Test
    void aNodeThatOnlyTheValueShowsIsWritten() {
        assertThat(fire(new Untyped(total))).isEqualTo("{\"payload\":" + TOTAL + "}");
        assertThat(fire(new Untyped(List.of(total)))).isEqualTo("{\"payload\":[" + TOTAL + "]}");
    }

    @Test
    void anAbsentValueArrivesAsNull() {
        assertThat(fire(new Exported(null))).isEqualTo("{}");
        assertThat(read(fire(new Exported(NODES.nullNode())), Exported.class).payload())
                .isNull();
        assertThat(read(fire(new Exported(total.path("missing"))), Exported.class)
                        .payload())
                .isNull();
    }

    @Test
    void theApplicationsOwnConversionsKeepTheirBytes() {
        Converted event = new Converted();
        event.adapted = total;
        event.serialized = total;
        String adapted = "{\"adapted\":\"{\\\"total\\\":42}\"";

        assertThat(serializer.serialize(event)).asString(UTF_8).isEqualTo(adapted + ",\"serialized\":1}");
        assertThat(read(adapted + "}", Converted.class).adapted).isEqualTo(total);
    }

    @Test
    void aSensitiveObjectInANodeIsNotStoredInPlainText() {
        assertThatThrownBy(() -> fire(new Exported(total.putPOJO("card", new Card("4111")))))
                .hasMessageContaining("Sensitive");
    }

    @Test
    void anObjectThatNeedsAMapperIsRefused() {
        total.putArray("at").add(1).addPOJO(Instant.EPOCH);

        assertThatThrownBy(() -> serializer.serialize(new Exported(total)))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContainingAll("JsonNode", "valueToTree");
    }

    @Test
    void anObjectThatNeedsNoMapperIsWritten() {
        total.putArray("at").add(1).addPOJO(List.of("a"));

        assertThat(serializer.serialize(new Exported(total))).asString(UTF_8).contains("\"at\":[1,[\"a\"]]");
    }

    @Test
    void jackson3IsReportedWithTheFix() {
        assertThatThrownBy(
                        () -> fire(new OfJackson3(tools.jackson.databind.node.JsonNodeFactory.instance.objectNode())))
                .hasMessageContainingAll("outbox-jackson", "Jackson 2")
                .hasMessageNotContaining("getters");
    }

    @Test
    void aJacksonThatTheOutboxDoesNotSeeIsReportedWithTheFix() throws Exception {
        URL[] jars = Stream.of(JsonNode.class, com.fasterxml.jackson.core.TreeNode.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader war = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            Object node = war.loadClass("com.fasterxml.jackson.databind.node.IntNode")
                    .getConstructor(int.class)
                    .newInstance(42);

            assertThatThrownBy(() -> fire(new Untyped(node)))
                    .hasMessageContaining("outbox-jackson")
                    .hasMessageNotContaining("getters");
        }
    }

    private String fire(Object event) {
        Protection protection = new Protection(serializer, Optional.empty(), true);
        protection.check(event.getClass());
        byte[] payload = protection.serializerOf(event).serialize(event);
        protection.written(event, protection.classesOf(event));
        return new String(payload, UTF_8);
    }

    private <T> T read(String payload, Class<T> type) {
        return type.cast(serializer.deserialize(payload.getBytes(UTF_8), type));
    }
}
