package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the deployment reports of an event's subclasses, and what the first payload of a class shows. */
public class ClassChecksTest {

    private static final AtomicInteger CREATED = new AtomicInteger();

    private final Config config = new SmallRyeConfigBuilder().build();
    private final Logger log = Logger.getLogger("org.eeoutbox.capture");
    private final List<String> warnings = new ArrayList<>();
    private final Payloads strict = new Payloads(
            new Protection(new JsonbPayloadSerializer(), Optional.empty(), true),
            PayloadFormats.load(getClass().getClassLoader()),
            config);

    public sealed interface Means {}

    public record Card(String number) implements Means {}

    @Outboxed(aggregate = "payment", type = "payment", channel = "payments")
    public sealed interface Payment {
        @AggregateId
        String id();
    }

    public record Paid(String id, Means means) implements Payment {}

    public sealed interface Reversal extends Payment {}

    public record Refunded(String id, List<Means> means) implements Reversal {}

    @Outboxed(aggregate = "door", type = "door", channel = "doors")
    public sealed interface Door {
        @AggregateId
        String id();
    }

    public static final class Opened implements Door {
        private final String id = "1";

        @Override
        public String id() {
            return id;
        }
    }

    @Outboxed(aggregate = "order", type = "order", channel = "orders")
    public interface Open {
        @AggregateId
        default String key() {
            return "1";
        }
    }

    public record Charged(Means means) implements Open {}

    public static class Price {
        long cents;

        public long getCents() {
            return cents;
        }

        public void setCents(long euros) {
            cents = euros * 100;
        }
    }

    public record Priced(Map<String, List<Price>> prices) implements Open {}

    public record Hashed(String password) implements Open {
        public Hashed {
            if (password.startsWith("#")) {
                throw new IllegalArgumentException(password);
            }
            password = "#" + password;
        }
    }

    public record Fragile(int depth) implements Open {
        public Fragile {
            if (depth++ > 0) {
                throw new AssertionError("s3cret");
            }
        }
    }

    public record Counted(String name) implements Open {
        public Counted {
            CREATED.incrementAndGet();
        }
    }

    @Entity
    public static class Customer {
        @Id
        public long id;
    }

    public record WithEntity(Counted counted, Customer customer) implements Open {}

    public static class Faithful implements Open {
        public BigDecimal total = new BigDecimal("1E+3");
        public ZonedDateTime at = ZonedDateTime.parse("2026-01-02T03:04:05.000000006+01:00[Europe/Berlin]");
        public Set<Card> cards = Set.of(new Card("1"), new Card("2"));
        public byte[] bytes = {1};
        public AtomicInteger count = new AtomicInteger(2);

        @JsonbDateFormat("yyyy-MM-dd HH:mm")
        public LocalDateTime minute = LocalDateTime.parse("2026-01-02T03:04:05");

        @JsonbTransient
        public String pin;
    }

    @BeforeEach
    void listen() {
        log.setFilter(line -> !warnings.add(new SimpleFormatter().formatMessage(line)));
    }

    @AfterEach
    void stopListening() {
        log.setFilter(null);
    }

    private String fire(Object event) {
        byte[] payload = strict.message(EventType.of(Open.class, config), event)
                .payload()
                .orElseThrow();
        return new String(payload, StandardCharsets.UTF_8);
    }

    @Test
    void theDeploymentChecksPermittedSubclasses() {
        strict.check(EventType.of(Payment.class, config), true);

        assertThat(warnings)
                .satisfiesExactlyInAnyOrder(
                        warning -> assertThat(warning).contains("OUTBOX-108", "Paid.means", "@JsonbTypeInfo"),
                        warning -> assertThat(warning).contains("OUTBOX-108", "Refunded.means", "@JsonbTypeInfo"));
        assertThatThrownBy(() -> strict.check(EventType.of(Door.class, config), true))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll("[id]", "Opened");
    }

    @Test
    void anotherSubclassIsCheckedWhenItIsFirstFired() {
        fire(new Charged(new Card("s3cret")));
        fire(new Charged(new Card("s3cret")));

        assertThat(warnings).singleElement().asString().contains("Charged.means", "@JsonbTypeInfo");
    }

    @Test
    void aValueThatComesBackChangedIsNamed() {
        Price price = new Price();
        price.cents = 4711;

        assertThat(fire(new Priced(Map.of("s3cret", List.of(price))))).contains("\"cents\":4711");
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("OUTBOX-108", "Price.cents")
                .doesNotContain("4711", "s3cret");
    }

    @Test
    void aPayloadThatCannotBeReadIsReportedAndPublished() {
        assertThat(fire(new Hashed("s3cret"))).isEqualTo("{\"password\":\"#s3cret\"}");
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("OUTBOX-108", "Hashed", "IllegalArgumentException")
                .doesNotContain("s3cret");
    }

    @Test
    void anErrorInTheCheckDoesNotFailTheEvent() {
        assertThat(fire(new Fragile(0))).isEqualTo("{\"depth\":1}");
        assertThat(warnings).noneMatch(warning -> warning.contains("s3cret"));
    }

    @Test
    void onlyTheFirstPayloadIsReadBackAndNoneWithAnEntity() {
        Counted event = new Counted("a");
        CREATED.set(0);

        Config accepting = new SmallRyeConfigBuilder()
                .withDefaultValue("outbox.payload.accepted-classes", Customer.class.getName())
                .build();
        Payloads.of(
                        new JsonbPayloadSerializer(),
                        Optional.empty(),
                        accepting,
                        getClass().getClassLoader())
                .message(EventType.of(Open.class, config), new WithEntity(event, new Customer()));
        assertThat(CREATED).hasValue(0);

        fire(event);
        fire(event);
        assertThat(CREATED).hasValue(1);
    }

    @Test
    void equalAndDeliberatelyChangedValuesCauseNoWarning() {
        Faithful event = new Faithful();
        event.pin = "1234";

        fire(event);

        assertThat(warnings).isEmpty();
    }
}
