package org.eeoutbox.jpa.capture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A {@code @JsonbTypeInfo} subtype without properties can be anywhere in an event. */
public class EmptySubtypesTest {

    private static final String SKIP = "{\"type\":\"skip\"}";
    private static final String MOVE = "{\"type\":\"move\",\"by\":1}";

    private final JsonbPayloadSerializer jsonb = new JsonbPayloadSerializer();

    @JsonbTypeInfo(
            key = "type",
            value = {@JsonbSubtype(alias = "skip", type = Skip.class), @JsonbSubtype(alias = "move", type = Move.class)
            })
    public sealed interface Step {}

    public record Skip() implements Step {}

    public record Move(int by) implements Step {}

    public record Listed(List<Step> steps) {}

    public record Mapped(Map<String, Step> steps) {}

    public record Turn(Step step) {}

    public record Turns(List<Turn> turns, String type) {}

    public record Untyped(List<Object> values) {}

    public record Mixed(Instant at, String note, List<Step> steps, BigDecimal total, String type) {}

    static Stream<Arguments> events() {
        Step skip = new Skip();
        Step move = new Move(1);
        return Stream.of(
                arguments(new Listed(List.of(skip, move)), "{\"steps\":[" + SKIP + "," + MOVE + "]}"),
                arguments(
                        new Listed(List.of(move, skip, skip)), "{\"steps\":[" + MOVE + "," + SKIP + "," + SKIP + "]}"),
                arguments(new Listed(Arrays.asList(skip, null)), "{\"steps\":[" + SKIP + ",null]}"),
                arguments(
                        new Mapped(new TreeMap<>(Map.of("a", skip, "type", move))),
                        "{\"steps\":{\"a\":" + SKIP + ",\"type\":" + MOVE + "}}"),
                arguments(
                        new Turns(List.of(new Turn(skip), new Turn(skip)), "t"),
                        "{\"turns\":[{\"step\":" + SKIP + "},{\"step\":" + SKIP + "}],\"type\":\"t\"}"),
                arguments(skip, SKIP));
    }

    @ParameterizedTest
    @MethodSource("events")
    void isWrittenAndReadBack(Object event, String json) {
        byte[] payload = jsonb.serialize(event);

        assertThat(payload).asString(UTF_8).isEqualTo(json);
        assertThat(jsonb.deserialize(payload, event.getClass())).isEqualTo(event);
    }

    @Test
    void isWrittenWhereNoDeclaredTypeShowsIt() {
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(jsonb.serialize(new Untyped(List.of(new Skip(), "type", 1))))
                    .asString(UTF_8)
                    .isEqualTo("{\"values\":[" + SKIP + ",\"type\",1]}");
        }
    }

    @Test
    void whatYassonWritesByItselfStaysTheSame() {
        Mixed event =
                new Mixed(Instant.EPOCH, "\"\u20ac\n", List.of(new Move(1), new Skip()), new BigDecimal("1E+3"), "t");

        assertThat(jsonb.serialize(event))
                .asString(UTF_8)
                .isEqualTo(JsonbBuilder.create().toJson(event));
    }
}
