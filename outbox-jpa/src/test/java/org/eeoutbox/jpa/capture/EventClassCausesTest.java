package org.eeoutbox.jpa.capture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbNumberFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.eeoutbox.OutboxPayloadException;
import org.hibernate.Hibernate;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Warnings and errors name the property and the real cause, and strict mode rejects none of the warnings. */
@SuppressWarnings("JavaUtilDate") // Applications still have it in their events.
@Tag("smoke")
public class EventClassCausesTest {

    private final Logger log = Logger.getLogger("org.eeoutbox.capture");
    private final List<String> warnings = new ArrayList<>();
    private final JsonbPayloadSerializer jsonb = new JsonbPayloadSerializer();
    private final Protection strict = new Protection(jsonb, Optional.empty(), true);

    public static class Keyword {
        transient boolean isBlocked;

        public boolean isBlocked() {
            return isBlocked;
        }
    }

    public static class Capitals {
        @JsonbTransient
        String eMail = "a";

        public String getEMail() {
            return eMail;
        }
    }

    public static class Prefixed {
        @JsonbNumberFormat("0.00")
        int mTotal = 1;

        public int getTotal() {
            return mTotal;
        }

        public void setTotal(int total) {
            mTotal = total;
        }
    }

    public static class Renamed {
        @JsonbProperty("is_open")
        boolean isOpen;

        public boolean isOpen() {
            return isOpen;
        }

        public void setOpen(boolean open) {
            isOpen = open;
        }
    }

    public record WithGetter(@JsonbTransient String pin) {
        public String getPin() {
            return pin;
        }
    }

    public record Nested(List<Keyword> parts) {}

    public record Untyped(Object part) {}

    public static class Intended {
        @JsonbTransient
        boolean hidden;

        @JsonbTransient
        boolean isBlocked;

        transient int mTotal;

        public boolean isHidden() {
            return hidden;
        }

        @JsonbTransient
        public boolean isBlocked() {
            return isBlocked;
        }

        @JsonbProperty
        public int getTotal() {
            return mTotal;
        }
    }

    public static class NamedAsItsGetter {
        @JsonbProperty("open")
        boolean isOpen;

        public boolean isOpen() {
            return isOpen;
        }

        public void setOpen(boolean open) {
            isOpen = open;
        }
    }

    public record Component(@JsonbTransient boolean isBlocked, int id) {}

    public record Day(@JsonbDateFormat("yyyy-MM-dd") Date on) {}

    @JsonbDateFormat("yyyy-MM-dd")
    public record Days(LocalDate first, Instant last) {}

    public record Clock(@JsonbDateFormat("yyyy-MM-dd hh:mm") LocalDateTime at) {}

    public record Offset(
            @JsonbDateFormat("yyyy-MM-dd HH:mm") OffsetDateTime at) {}

    public record Change<T>(T before, T after) {}

    public record Changed(List<Change<String>> changes) {}

    public record AnyChanged(List<Change<?>> changes) {}

    @Entity(name = "ProxiedCustomer")
    public static class Customer {
        @Id
        long id = 1;

        public long getId() {
            return id;
        }
    }

    public record Registered(Customer customer) {}

    @BeforeEach
    void listen() {
        log.setFilter(line -> !warnings.add(new SimpleFormatter().formatMessage(line)));
    }

    @AfterEach
    void stopListening() {
        log.setFilter(null);
    }

    private String fire(Object event) {
        byte[] payload = strict.serializerOf(event).serialize(event);
        strict.written(event, strict.classesOf(event));
        return new String(payload, UTF_8);
    }

    static Stream<Arguments> unpaired() {
        return Stream.of(
                arguments(new Keyword(), "{\"blocked\":false}", "Keyword.isBlocked although it is transient"),
                arguments(new Capitals(), "{\"EMail\":\"a\"}", "Capitals.eMail although it is @JsonbTransient"),
                arguments(new Prefixed(), "{\"total\":1}", "ignores the @JsonbNumberFormat of"),
                arguments(new Renamed(), "{\"open\":false}", "ignores the @JsonbProperty of"),
                arguments(new WithGetter("1"), "{\"getPin\":\"1\"}", "WithGetter.pin although"),
                arguments(new Nested(List.of()), "{\"parts\":[]}", "Keyword.isBlocked although"));
    }

    @ParameterizedTest
    @MethodSource("unpaired")
    void anAnnotationThatMissesItsGetterIsReportedAtDeployment(Object event, String payload, String cause) {
        strict.check(event.getClass());
        assertThat(warnings).singleElement().asString().contains("OUTBOX-108", cause, "on that getter");

        assertThat(fire(event)).isEqualTo(payload);
        assertThat(warnings).hasSize(1);
    }

    @Test
    void aClassThatOnlyAValueShowsIsReportedWhenItIsFired() {
        assertThat(fire(new Untyped(new Keyword()))).isEqualTo("{\"part\":{\"blocked\":false}}");
        assertThat(warnings).anyMatch(warning -> warning.contains("Keyword.isBlocked although"));
    }

    @Test
    void annotationsThatTakeEffectCauseNoWarning() {
        assertThat(fire(new Intended())).isEqualTo("{\"total\":0}");
        assertThat(fire(new NamedAsItsGetter())).isEqualTo("{\"open\":false}");
        assertThat(fire(new Component(true, 1))).isEqualTo("{\"id\":1}");
        assertThat(warnings).isEmpty();
    }

    static Stream<Arguments> incompletePatterns() {
        return Stream.of(
                arguments(new Day(new Date(0)), "Day.on", "no complete time of day"),
                arguments(new Days(LocalDate.EPOCH, Instant.EPOCH), "Days.last", "declare a LocalDate"),
                arguments(new Clock(LocalDate.EPOCH.atStartOfDay()), "Clock.at", "AM/PM"),
                arguments(new Offset(OffsetDateTime.parse("1970-01-01T00:00Z")), "Offset.at", "no offset"));
    }

    @ParameterizedTest
    @MethodSource("incompletePatterns")
    void anIncompleteDatePatternIsNamedToProducerAndConsumer(Object event, String property, String cause) {
        String payload = fire(event);

        assertThat(payload).contains("1970-01-01");
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("OUTBOX-108", "@JsonbDateFormat", property, cause)
                .doesNotContain("creator", "1970");
        assertThatThrownBy(() -> jsonb.deserialize(payload.getBytes(UTF_8), event.getClass()))
                .hasMessageContainingAll(property, cause)
                .hasMessageNotContaining("1970");
    }

    @Test
    void aGenericRecordIsNamedWithItsTypeVariableOrWildcard() {
        Change<String> change = new Change<>("a", "b");

        assertThat(fire(new Changed(List.of(change)))).isEqualTo("{\"changes\":[{\"after\":\"b\",\"before\":\"a\"}]}");
        assertThat(warnings).singleElement().asString().contains("Changed.changes", "type variable");
        assertThatThrownBy(() -> fire(new AnyChanged(List.of(change))))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContainingAll("wildcard", "Change<?>", "AnyChanged.changes");
    }

    @Test
    void aHibernateProxyIsNamedAndTheAdvisedFixWorks() {
        try (SessionFactory factory = new Configuration()
                .addAnnotatedClass(Customer.class)
                .setProperty("hibernate.connection.url", "jdbc:h2:mem:proxied")
                .setProperty("hibernate.hbm2ddl.auto", "create")
                .buildSessionFactory()) {
            factory.inTransaction(session -> session.persist(new Customer()));
            factory.inTransaction(session -> {
                Customer proxy = session.getReference(Customer.class, 1L);

                assertThatThrownBy(() -> fire(new Registered(proxy)))
                        .isInstanceOf(OutboxPayloadException.class)
                        .hasMessageContainingAll(
                                "Registered.customer holds a Hibernate proxy", "$Customer,", "Hibernate.unproxy");
                assertThat(fire(new Registered(Hibernate.unproxy(proxy, Customer.class))))
                        .isEqualTo("{\"customer\":{\"id\":1}}");
            });
        }
    }
}
