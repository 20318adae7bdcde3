package org.eeoutbox.jackson;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.json.bind.annotation.JsonbTransient;
import java.util.Iterator;
import java.util.List;
import org.eeoutbox.Outboxed;
import org.junit.jupiter.api.Test;

/** A class with accessors such as {@code id()} is written completely, or its omitted fields are named. */
public class FluentAccessorsTest {

    private final JacksonPayloads payloads = new JacksonPayloads();

    @Outboxed(aggregate = "order", type = "order.placed")
    public static class Placed {
        private String id;
        private List<Line> lines;

        @JsonIgnore
        private String pin = "1";

        @JsonbTransient
        private String token = "2";

        private transient int hash = 3;

        public String id() {
            return id;
        }

        public List<Line> lines() {
            return lines;
        }

        public String pin() {
            return pin;
        }

        public String token() {
            return token;
        }

        public int hash() {
            return hash;
        }
    }

    public static class Line {
        private final int count;

        @JsonCreator
        Line(@JsonProperty("count") int count) {
            this.count = count;
        }

        public int count() {
            return count;
        }
    }

    public static class Cached {
        private String id = "1";
        private int hashCode = 7;
        private String toString = "cached";

        public String id() {
            return id;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Cached cached && id.equals(cached.id);
        }

        @Override
        public int hashCode() {
            return hashCode;
        }

        @Override
        public String toString() {
            return toString;
        }
    }

    public static class CachedBean extends Cached {
        public String getId() {
            return id();
        }
    }

    @JsonIgnoreProperties("note")
    public static class Mixed {
        public String id = "1";
        private int total = 5;
        private String note = "n";

        public int total() {
            return total;
        }

        public String note() {
            return note;
        }
    }

    @Outboxed(aggregate = "order", type = "order.closed")
    public static class Closed {
        String id = "1";

        public Code id() {
            return new Code(id);
        }
    }

    @Outboxed(aggregate = "order", type = "order.deleted")
    public static class Deleted {
        String id = "1";
    }

    public static class Tags implements Iterable<String> {
        private final List<String> names = List.of("a");

        public List<String> names() {
            return names;
        }

        @Override
        public Iterator<String> iterator() {
            return names.iterator();
        }
    }

    public static class Code {
        private final String text;

        @JsonCreator
        Code(String text) {
            this.text = text;
        }

        @JsonValue
        public String text() {
            return text;
        }
    }

    public static class Sku {
        private final String code;

        public Sku(String code) {
            this.code = code;
        }

        public String code() {
            return code;
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Card.class))
    public interface Means {}

    public static class Card extends Mixed implements Means {}

    public record Paid(List<Means> means) {}

    private String json(Object event) {
        return new String(payloads.serialize(event), UTF_8);
    }

    @Test
    void arrivesEqual() {
        Placed event = new Placed();
        event.id = "7";
        event.lines = List.of(new Line(2));

        assertThat(json(event)).isEqualTo("{\"id\":\"7\",\"lines\":[{\"count\":2}]}");
        assertThat(payloads.deserialize(payloads.serialize(event), Placed.class))
                .usingRecursiveComparison()
                .isEqualTo(event);
        assertThat(payloads.warnings(Placed.class)).isEmpty();
        assertThat(payloads.omissions(Placed.class)).isEmpty();
    }

    @Test
    void aPayloadWithContentKeepsItsForm() {
        assertThat(json(new Mixed())).isEqualTo("{\"id\":\"1\"}");
        assertThat(json(new Tags())).isEqualTo("[\"a\"]");
        assertThat(json(new Code("a"))).isEqualTo("\"a\"");
        assertThat(((Code) payloads.deserialize("\"a\"".getBytes(UTF_8), Code.class)).text())
                .isEqualTo("a");
        assertThat(payloads.omissions(Tags.class)).isEmpty();
        assertThat(payloads.omissions(Code.class)).isEmpty();
    }

    @Test
    void visibleFieldsStayTheSourceOfThePayload() {
        ObjectMapper byFields = JacksonPayloads.defaultMapper().setVisibility(PropertyAccessor.FIELD, Visibility.ANY);
        JacksonPayloads configured = new JacksonPayloads(byFields);

        assertThat(configured.serialize(new Mixed())).asString(UTF_8).isEqualTo("{\"id\":\"1\",\"total\":5}");
        assertThat(configured.omissions(Mixed.class)).isEmpty();
    }

    @Test
    void aCachedHashCodeOrDescriptionIsNoProperty() {
        assertThat(json(new Cached())).isEqualTo("{\"id\":\"1\"}");
        assertThat(payloads.omissions(Cached.class)).isEmpty();
        assertThat(payloads.omissions(CachedBean.class)).isEmpty();
    }

    @Test
    void omittedFieldsAreNamed() {
        assertThat(payloads.omissions(Mixed.class)).singleElement().asString().contains("[total]", "Mixed");
        assertThat(payloads.omissions(Closed.class)).singleElement().asString().contains("[id]", "@JsonProperty");
        assertThat(payloads.omissions(Deleted.class)).singleElement().asString().contains("[id]", "Deleted");
        assertThat(payloads.omissions(Paid.class)).singleElement().asString().contains("[total]", "Card");
    }

    @Test
    void theApplicationsMapperIsReportedRatherThanChanged() {
        JacksonPayloads own = new JacksonPayloads(new ObjectMapper());

        assertThat(own.serialize(new Placed())).asString(UTF_8).isEqualTo("{}");
        assertThat(own.omissions(Placed.class)).singleElement().asString().contains("id, lines", "Placed");
    }

    @Test
    void aConstructorForAStringDoesNotReadAnObject() {
        assertThat(payloads.warnings(Sku.class)).singleElement().asString().contains("Sku", "@JsonCreator");
    }
}
