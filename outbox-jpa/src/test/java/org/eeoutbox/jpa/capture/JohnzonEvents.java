package org.eeoutbox.jpa.capture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbVisibility;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The events of {@link JohnzonTest}. The classes that are no records print their state. */
@NullMarked
public final class JohnzonEvents {

    private static final UUID ID = UUID.fromString("123e4567-e89b-12d3-a456-426614174000");
    private static final BigDecimal TOTAL = new BigDecimal("19.99");

    private JohnzonEvents() {}

    public static class NamedMonth {
        @JsonbDateFormat("d MMM yyyy")
        public LocalDate day = LocalDate.EPOCH;
    }

    public static class FixedDates {
        @JsonbDateFormat(value = "d MMM yyyy", locale = "en")
        public LocalDate named = LocalDate.EPOCH;

        @JsonbDateFormat("yyyy-MM-dd 'at noon'")
        public LocalDate numeric = LocalDate.EPOCH;
    }

    /** An event of the class with this simple name. */
    static Object named(String name) throws ReflectiveOperationException {
        return switch (name) {
            case "Placed" -> new Placed(ID, TOTAL);
            case "Keyed" -> new Keyed(Map.of(ID, "tea"));
            case "Renamed" -> new Renamed("tea");
            case "WithGetter" -> new WithGetter("tea");
            case "Counted" -> new Counted(1, new BigInteger("99999999999999999999"));
            case "WithTree" ->
                new WithTree(Json.createObjectBuilder().add("a", "b").build());
            case "WithNamedGetter" -> new WithNamedGetter(TOTAL);
            case "HugeBean" -> new WithText();
            case "HugeRecord" -> new Renamed("x".repeat(1_000_000));
            case "ByFields" -> new ByFields("tea");
            default -> type(name).getConstructor().newInstance();
        };
    }

    /** One of these classes, or of those that the test compiles. */
    static Class<?> type(String name) throws ClassNotFoundException {
        try {
            return Class.forName(JohnzonEvents.class.getName() + "$" + name);
        } catch (ClassNotFoundException e) {
            return Class.forName(JohnzonEvents.class.getPackageName() + ".Annotated$" + name);
        }
    }

    public static class WithText {
        public String text = "x".repeat(1_000_000);
    }

    public record Placed(UUID orderId, BigDecimal total) {}

    public record Line(String item, BigDecimal total) {}

    public record Renamed(@JsonbProperty("article") String item) {}

    /** What the warning of release 6 advised. */
    public record WithGetter(String item) {
        public String getItem() {
            return item;
        }
    }

    public record Counted(int count, BigInteger serial) {}

    public record WithTree(JsonObject tree) {}

    public static class WithNode {
        public JsonNode node = JsonNodeFactory.instance.objectNode().put("total", 42);

        @Override
        public String toString() {
            return node.toString();
        }
    }

    public static class WithObjectNode {
        public ObjectNode node = JsonNodeFactory.instance.objectNode().put("total", 42);

        @Override
        public String toString() {
            return node.toString();
        }
    }

    public static class WithNodeInMap {
        public Map<String, JsonNode> nodes = Map.of("node", new WithNode().node);
    }

    public static class WithUntypedNode {
        public Object node = new WithNode().node;
    }

    public record Keyed(Map<UUID, String> items) {}

    /** Only Johnzon reads a language tag. */
    public record Spoken(Locale language) {}

    public record WithNamedGetter(BigDecimal total) {
        @JsonbProperty("total")
        public BigDecimal getTotal() {
            return total;
        }
    }

    public record Empty() {}

    @JsonbTypeAdapter(CodeAsText.class)
    public record Code(String text) {}

    public static class Bean {
        public BigDecimal total = TOTAL;

        @Override
        public String toString() {
            return "total " + total;
        }
    }

    public static class Basket extends Bean {
        public List<Line> lines = List.of(new Line("tea", TOTAL));
    }

    public static class Untyped extends Bean {
        public Object line = new Line("tea", TOTAL);
    }

    /** Only its adapter creates a record. */
    public static class Converted extends Bean {
        @JsonbTypeAdapter(TextAsLine.class)
        public String item = "tea";
    }

    /** Its record never reaches the provider. */
    public static class Flattened extends Bean {
        @JsonbTypeAdapter(LineAsText.class)
        public Line line = new Line("tea", TOTAL);
    }

    public static class Coded extends Bean {
        public Code code = new Code("x");
    }

    public static class Identified {
        public UUID id = ID;
        public List<UUID> related = List.of();

        @Override
        public String toString() {
            return "id " + id + " " + related;
        }
    }

    /** How an application makes Johnzon read its UUIDs. */
    public static class OwnUuids {
        @JsonbTypeAdapter(UuidAsHalves.class)
        public UUID id = ID;

        @Override
        public String toString() {
            return "id " + id;
        }
    }

    public static class Halves {
        public long high;
        public long low;
    }

    public static class UuidAsHalves implements JsonbAdapter<UUID, Halves> {
        @Override
        public Halves adaptToJson(UUID id) {
            Halves halves = new Halves();
            halves.high = id.getMostSignificantBits();
            halves.low = id.getLeastSignificantBits();
            return halves;
        }

        @Override
        public UUID adaptFromJson(Halves halves) {
            return new UUID(halves.high, halves.low);
        }
    }

    @JsonbVisibility(Fields.class)
    public static class ByFields {
        private @Nullable String item;

        public ByFields() {}

        ByFields(String item) {
            this.item = item;
        }

        @Override
        public String toString() {
            return "item " + item;
        }
    }

    public static class Fields implements PropertyVisibilityStrategy {
        @Override
        public boolean isVisible(Field field) {
            return true;
        }

        @Override
        public boolean isVisible(Method method) {
            return false;
        }
    }

    public static class TextAsLine implements JsonbAdapter<String, Line> {
        @Override
        public Line adaptToJson(String item) {
            return new Line(item, TOTAL);
        }

        @Override
        public String adaptFromJson(Line line) {
            return line.item();
        }
    }

    public static class LineAsText implements JsonbAdapter<Line, String> {
        @Override
        public String adaptToJson(Line line) {
            return line.item();
        }

        @Override
        public Line adaptFromJson(String item) {
            return new Line(item, TOTAL);
        }
    }

    public static class CodeAsText implements JsonbAdapter<Code, String> {
        @Override
        public String adaptToJson(Code code) {
            return code.text();
        }

        @Override
        public Code adaptFromJson(String text) {
            return new Code(text);
        }
    }
}
