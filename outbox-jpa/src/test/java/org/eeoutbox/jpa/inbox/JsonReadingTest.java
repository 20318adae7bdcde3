package org.eeoutbox.jpa.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.jpa.capture.JsonbPayloadSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A typed consumer gets the state that was published, or the delivery fails. */
public class JsonReadingTest {

    private static final InboxConsumerSupport SUPPORT = new InboxConsumerSupport(null, null, null, null, null, null);

    public static class Money {
        private BigDecimal amount;

        protected Money() {}

        Money(String amount) {
            this.amount = new BigDecimal(amount);
        }

        public BigDecimal getAmount() {
            return amount;
        }

        public int getSign() {
            return amount.signum();
        }
    }

    public static class Price extends Money {
        @JsonbProperty("remark")
        private String note;

        protected Price() {}

        Price(String amount, String note) {
            super(amount);
            this.note = note;
        }

        public Optional<String> getNote() {
            return Optional.ofNullable(note);
        }
    }

    public static class Created {
        public final String id;

        @JsonbCreator
        public Created(@JsonbProperty("id") String id) {
            this.id = id;
        }
    }

    @JsonbTypeInfo(@JsonbSubtype(alias = "card", type = Card.class))
    public interface Payment {}

    public record Card(String number, Two two, List<Integer> digits) implements Payment {
        public Card() {
            this("", null, List.of());
        }
    }

    public record Two(@JsonbProperty("key") String id, int count, Optional<String> note) {
        public Two(String id) {
            this(id, 1, Optional.empty());
        }
    }

    public record Dated(@JsonbDateFormat("dd.MM.yyyy") LocalDate day) {}

    public static class Box<T> {
        private T content;

        protected Box() {}

        Box(T content) {
            this.content = content;
        }

        public T getContent() {
            return content;
        }
    }

    public record Basket(Map<String, List<Money>> prices) {}

    public record Order(List<Two> lines, Two absent, Dated dated, Money total, Box<Dated> box) {}

    public static class Paid {
        public Two first;
        public List<Payment> payments;
        public String reference;
    }

    public static class Guarded {
        String hidden;
        String token;
        private String name;

        @JsonbTransient
        public String getToken() {
            return token;
        }

        public String getName() {
            return name;
        }

        public void setName(String name) {
            this.name = name.strip();
        }
    }

    public static class Frozen {
        public final String kind = "frozen";
        private final String id;
        private final List<String> lines = new ArrayList<>();
        boolean isOpen;
        String label;
        String code;

        protected Frozen() {
            id = null;
        }

        public String getId() {
            return id;
        }

        public List<String> getLines() {
            return lines;
        }

        public boolean isOpen() {
            return isOpen;
        }

        public String getTitle() {
            return label;
        }

        @JsonbProperty("sku")
        public String getCode() {
            return code;
        }
    }

    public record Shelf(Set<Frozen> items) {}

    static Stream<Object> events() {
        Dated dated = new Dated(LocalDate.of(2026, 1, 2));
        Paid paid = new Paid();
        paid.first = new Two("f");
        paid.payments = List.of(new Card("1", new Two("c"), List.of(1, 2)), new Card());
        paid.reference = "r";
        return Stream.of(
                new Money("1.10"),
                new Price("2", "net"),
                new Basket(Map.of("a", List.of(new Money("3")))),
                new Created("c"),
                new Two("\"t\"", 2, Optional.of("n")),
                new Card("4", null, List.of()),
                new Order(
                        Arrays.asList(new Two("a"), null, new Two("b")),
                        null,
                        dated,
                        new Money("5.00"),
                        new Box<>(dated)),
                paid);
    }

    @ParameterizedTest
    @MethodSource("events")
    void readsWhatWasPublished(Object event) {
        assertThat(SUPPORT.fromJson(new JsonbPayloadSerializer().serialize(event), event.getClass()))
                .usingRecursiveComparison()
                .isEqualTo(event);
    }

    @Test
    void prefersSettersAndLeavesUnpublishedFieldsAlone() {
        assertThat(read("{'hidden':'h','token':'t','name':' n '}", Guarded.class))
                .extracting("hidden", "token", "name")
                .containsExactly(null, null, "n");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"id,'secret'", "kind,'secret'", "lines,['secret']", "open,true", "title,'secret'", "sku,'secret'"})
    void refusesToLoseAValue(String name, String value) {
        String json = "{'" + name + "':" + value + "}";
        Map.of(json, Frozen.class, "{'items':[{}," + json + "]}", Shelf.class)
                .forEach((payload, type) -> assertThatThrownBy(() -> read(payload, type))
                        .isInstanceOf(OutboxPayloadException.class)
                        .hasMessageContainingAll("'" + name + "'", "Frozen", "@JsonbCreator")
                        .hasMessageNotContaining("secret"));
    }

    @Test
    void acceptsConstantsEmptyValuesAndUnknownProperties() {
        assertThat(read("{'kind':'frozen','id':null,'lines':[],'added':{'id':1}}", Frozen.class))
                .isInstanceOf(Frozen.class);
    }

    private static Object read(String json, Class<?> type) {
        return SUPPORT.fromJson(json.replace('\'', '"').getBytes(UTF_8), type);
    }
}
