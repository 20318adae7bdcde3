package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.json.bind.annotation.JsonbNumberFormat;
import jakarta.json.bind.annotation.JsonbTransient;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.it.classes.ValueShop.Account;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The classes that would leak or change a value fail the deployment, and their nearest working relatives pass. */
@Tag("smoke")
class RefusedClassesTest {

    @ApplicationScoped
    public static class WithEntity {
        @Outboxed(aggregate = "account", type = "opened", channel = "orders")
        public record Opened(@AggregateId String id, List<Account> owners) {}

        @Inject
        Event<Opened> events;
    }

    @ApplicationScoped
    public static class WithUnwrittenEntity {
        @SuppressWarnings("UnusedTypeParameter") // It only names the entity.
        public record Ref<T>(long id) {}

        @Outboxed(aggregate = "account", type = "closed", channel = "orders")
        public record Closed(
                @AggregateId String id,
                Ref<Account> ref,
                @JsonbTransient Account owner) {}

        @Inject
        Event<Closed> events;
    }

    @ApplicationScoped
    public static class OnlyConsumingAnEntity {
        @Incoming("orders")
        public void on(WithEntity.Opened event) {}
    }

    @ApplicationScoped
    public static class WithTransient {
        @Outboxed(aggregate = "user", type = "registered", channel = "orders")
        public static class Registered {
            @AggregateId
            public String id;

            private transient String password = "secret";

            public String getPassword() {
                return password;
            }
        }

        @Inject
        Event<Registered> events;
    }

    @ApplicationScoped
    public static class WithIgnoredTransient {
        @Outboxed(aggregate = "user", type = "left", channel = "orders")
        public static class Left {
            @AggregateId
            public String id;

            private transient String password = "secret";

            @JsonIgnore
            public String getPassword() {
                return password;
            }
        }

        @Inject
        Event<Left> events;
    }

    @ApplicationScoped
    public static class WithPath {
        @Outboxed(aggregate = "file", type = "stored", channel = "orders")
        public record Stored(@AggregateId String id, Path file) {}

        @Inject
        Event<Stored> events;
    }

    @ApplicationScoped
    public static class WithoutLocale {
        @Outboxed(aggregate = "order", type = "priced", channel = "orders")
        public record Priced(
                @AggregateId String id,
                @JsonbNumberFormat("#0.00") BigDecimal total) {}

        @Inject
        Event<Priced> events;
    }

    public record Customer(String name) {}

    public record Supplier(String name) {}

    @Outboxed(aggregate = "party", type = "created", channel = "orders")
    public static class Created<T> {
        @AggregateId
        public String id;

        public T party;
    }

    public static class SupplierCreated extends Created<Supplier> {}

    @ApplicationScoped
    public static class Customers {
        @Inject
        Event<Created<Customer>> events;

        @Incoming("orders")
        public void on(Created<Customer> event) {}
    }

    @ApplicationScoped
    public static class Suppliers {
        @Inject
        Event<Created<Supplier>> events;
    }

    @ApplicationScoped
    public static class SuppliersBySubclass {
        @Inject
        Event<SupplierCreated> events;
    }

    @ApplicationScoped
    public static class AllParties {
        @Incoming("orders")
        public void on(Created<Map<String, Object>> event) {}
    }

    private static void deploy(boolean jsonb, Map<String, String> settings, Class<?>... beans) throws Exception {
        Map<String, String> config = new HashMap<>(settings);
        config.put("mp.messaging.incoming.orders-loopback.group.id", "shop");
        try (Container container = new Container()) {
            container.start(
                    Deployment.of(RefusedClassesTest.class)
                            .change(List.of(beans), jsonb ? List.of(JacksonPayloads.class) : List.of()),
                    config);
            assertThat(container.beans().select(ChannelExtension.class).get().registry(container.beans()))
                    .isNotNull();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEntityIsRefusedUnlessItIsNotWritten(boolean jsonb) throws Exception {
        assertThatThrownBy(() -> deploy(jsonb, Map.of(), WithEntity.class))
                .hasMessageContainingAll(
                        "Opened holds the JPA entity " + Account.class.getName(), "outbox.payload.accepted-classes");

        deploy(jsonb, Map.of(), WithUnwrittenEntity.class, OnlyConsumingAnEntity.class);
        deploy(jsonb, Map.of("outbox.payload.accepted-classes", Account.class.getName()), WithEntity.class);
    }

    @Test
    void aTransientFieldThatJacksonPublishesIsRefused() throws Exception {
        assertThatThrownBy(() -> deploy(false, Map.of(), WithTransient.class))
                .hasMessageContainingAll("transient field", "Registered.password", "@JsonIgnore");

        deploy(false, Map.of(), WithIgnoredTransient.class);
        deploy(true, Map.of(), WithTransient.class);
    }

    @Test
    void aTypeThatJacksonChangesIsRefused() {
        assertThatThrownBy(() -> deploy(false, Map.of(), WithPath.class))
                .hasMessageContainingAll("Stored.file", "Use a String");
    }

    @Test
    void aNumberFormatWithoutALocaleIsRefused() throws Exception {
        assertThatThrownBy(() -> deploy(true, Map.of(), WithoutLocale.class))
                .hasMessageContainingAll("Priced.total", "locale = ");

        deploy(false, Map.of(), WithoutLocale.class);
    }

    @Test
    void aGenericEventWithTwoArgumentsIsRefused() throws Exception {
        for (Class<?> firing : List.of(Suppliers.class, SuppliersBySubclass.class)) {
            assertThatThrownBy(() -> deploy(true, Map.of(), Customers.class, firing))
                    .hasMessageContainingAll(
                            "Customers.on takes", firing.getName() + " fires", "its own @Outboxed class");
        }

        deploy(true, Map.of(), Customers.class);
        deploy(true, Map.of(), Suppliers.class, AllParties.class);
    }

    public record Card(String number) {}

    @Outboxed(aggregate = "card", type = "issued", channel = "orders")
    public record Issued(@AggregateId String id, Card card) {}

    @Dependent
    public static class MixIns {
        interface CardMixIn {
            @Sensitive
            String number();
        }

        @Produces
        ObjectMapper mapper() {
            return JacksonPayloads.defaultMapper().addMixIn(Card.class, CardMixIn.class);
        }
    }

    @Nested
    @OutboxTest(
            beans = {MixIns.class, Issued.class},
            config = SentValuesContract.KEYS)
    class WithAMixIn {
        @Inject
        Event<Object> events;

        @Test
        void whatItMarksIsEncrypted(TestOutbox outbox) {
            Issued fired = new Issued("1", new Card("4111"));
            outbox.inTransaction(() -> events.fire(fired));
            outbox.relay();

            assertThat(outbox.published().get(0).contentType()).isEqualTo(AesGcmProtector.CONTENT_TYPE);
            assertThat(outbox.published(Issued.class)).containsExactly(fired);
        }
    }
}
