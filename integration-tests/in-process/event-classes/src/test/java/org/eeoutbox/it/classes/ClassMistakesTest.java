package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Outboxed;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deploys classes that JSON-B and Jackson would map differently. {@link JacksonComparisonTest} has the other such classes, and their fixes. */
@Tag("smoke")
class ClassMistakesTest {

    private static final String IN = "mp.messaging.incoming.payments.";
    private static final String PAYMENT = "org.eeoutbox.it.classes.ClassMistakesTest.Payment";
    private static final String PLACED = "org.eeoutbox.it.classes.ClassMistakesTest.Shop.Placed";
    private static final List<Boolean> RECEIVED = new CopyOnWriteArrayList<>();

    public static class Payment {
        @JsonProperty("isPaid")
        private boolean isPaid;

        public boolean isPaid() {
            return isPaid;
        }

        public void setPaid(boolean paid) {
            isPaid = paid;
        }
    }

    @ApplicationScoped
    public static class Billing {
        @Incoming("payments")
        public void on(Payment payment, EventMetadata event) {
            RECEIVED.add(payment.isPaid());
        }
    }

    @ApplicationScoped
    public static class Shop {
        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        @JsonNaming(SnakeCaseStrategy.class)
        public record Placed(@AggregateId String orderId) {}

        @Inject
        Event<Placed> events;

        @Transactional
        public void place() {
            events.fire(new Placed("1"));
        }
    }

    @Test
    void eachIsRefusedWithItsFix() throws Exception {
        try (Container container = new Container()) {
            assertThatThrownBy(() -> deploy(container, "", List.of(JacksonPayloads.class)))
                    .hasMessageContaining("2 problems:")
                    .hasMessageContainingAll(
                            "channel 'payments'", "@JsonProperty on isPaid", "on its accessors", advice(PAYMENT))
                    .hasMessageContainingAll("@JsonNaming on the class", "outbox-jackson", advice(PLACED));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {PAYMENT, PLACED})
    void eachThatIsNotAcceptedIsRefused(String refused) throws Exception {
        String accepted = refused.equals(PAYMENT) ? PLACED : PAYMENT;
        try (Container container = new Container()) {
            assertThatThrownBy(() -> deploy(container, accepted, List.of(JacksonPayloads.class)))
                    .hasMessageContaining(advice(refused));
        }
    }

    @Test
    void anAcceptedClassDoesNotCoverItsNestedClasses() throws Exception {
        try (Container container = new Container()) {
            assertThatThrownBy(() ->
                            deploy(container, PAYMENT + "," + Shop.class.getName(), List.of(JacksonPayloads.class)))
                    .hasMessageContaining(advice(PLACED));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PAYMENT + ", org.eeoutbox.it.classes.ClassMistakesTest$Shop$Placed",
                PAYMENT + " " + PLACED + ".class",
                "org.eeoutbox.it.*"
            })
    void acceptedClassesDeployAndKeepTheirPayload(String accepted) throws Exception {
        try (Container container = new Container()) {
            deploy(container, accepted, List.of(JacksonPayloads.class));

            assertThat(firedPayload(container)).isEqualTo("{\"orderId\":\"1\"}");
        }
    }

    @Test
    void outboxJacksonAppliesTheNaming() throws Exception {
        try (Container container = new Container()) {
            deploy(container, "", List.of());

            assertThat(firedPayload(container)).isEqualTo("{\"order_id\":\"1\"}");
        }
    }

    @Nested
    @OutboxTest(
            beans = Billing.class,
            config = {IN + "connector=smallrye-kafka", IN + "group.id=billing"})
    class WithOutboxJackson {
        @Test
        void theFlagArrives(TestOutbox outbox) {
            outbox.receive("payments", "paid", "{\"isPaid\":true}");

            assertThat(RECEIVED).containsExactly(true);
        }
    }

    private static String advice(String className) {
        return "If it is meant, add " + className + " to 'outbox.payload.accepted-classes'.";
    }

    private static void deploy(Container container, String accepted, List<Class<?>> excluded) throws Exception {
        container.start(
                Deployment.of(ClassMistakesTest.class).change(List.of(Billing.class, Shop.class), excluded),
                Map.of(
                        "outbox.payload.accepted-classes",
                        accepted,
                        IN + "connector",
                        "smallrye-kafka",
                        IN + "group.id",
                        "billing"));
        container.beans().select(ChannelExtension.class).get().registry(container.beans());
    }

    private static String firedPayload(Container container) throws SQLException {
        container.beans().select(Shop.class).get().place();
        try (Connection connection = container.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT payload FROM outbox_event")) {
            assertThat(row.next()).isTrue();
            return new String(row.getBytes(1), StandardCharsets.UTF_8);
        }
    }
}
