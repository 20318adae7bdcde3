package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import javax.naming.Context;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.eeoutbox.testing.junit.Shop.OrderPlaced;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentIT {
    private static final Deployment SHOP = Deployment.of(DeploymentIT.class).change(List.of(Shop.class), List.of());

    @ParameterizedTest
    @CsvSource({
        "outbox.channels, nowhere, nowhere",
        "outbox.schema, validate, outbox_",
        "jakarta.persistence.provider, com.acme.Jpa, Add it as a test dependency"
    })
    void aFailedDeploymentNamesItsCauseAndLeavesNothingBehind(String key, String value, String message) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try (Container container = new Container()) {
            assertThatThrownBy(() -> container.start(SHOP, Map.of(key, value))).hasStackTraceContaining(message);
        }

        assertThat(WeldContainer.getRunningContainerIds()).isEmpty();
        assertThat(System.getProperty(Context.INITIAL_CONTEXT_FACTORY)).isNull();
        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(loader);
    }

    @ParameterizedTest
    @CsvSource({
        "outbox.table.prefix, Shop_",
        "outbox.table.schema, Events",
        "outbox.relay.datasource, jdbc/relay",
        "mp.messaging.outgoing.orders.connector, smallrye-kafka",
        "jakarta.persistence.schema-generation.database.action, drop-and-create"
    })
    void deliversWith(String key, String value) throws Exception {
        assertDelivers(Map.of(key, value));
    }

    @ParameterizedTest
    @CsvSource({
        "org.eclipse.persistence.jpa.PersistenceProvider, hibernate.hbm2ddl.auto, update",
        "org.eclipse.persistence.jpa.PersistenceProvider, hibernate.hbm2ddl.auto, create-drop",
        "org.eclipse.persistence.jpa.PersistenceProvider, eclipselink.ddl-generation, create-tables",
        "org.hibernate.jpa.HibernatePersistenceProvider, hibernate.hbm2ddl.auto, update",
        "org.hibernate.jpa.HibernatePersistenceProvider, hibernate.hbm2ddl.auto, create-drop",
        "org.hibernate.jpa.HibernatePersistenceProvider, eclipselink.ddl-generation, create-tables"
    })
    void hasItsTablesWhicheverProviderTheUnitWasWrittenFor(String provider, String key, String value) throws Exception {
        assertDelivers(Map.of("jakarta.persistence.provider", provider, key, value));
    }

    private static void assertDelivers(Map<String, String> config) throws Exception {
        try (Container container = new Container()) {
            container.start(SHOP, config);
            TestOutbox outbox = new TestOutbox(container);
            container.beans().select(Shop.Orders.class).get().place("ann", "tea");
            outbox.relay();

            assertThat(outbox.committed())
                    .extracting(OutboxMessage::type)
                    .containsExactly("order.placed", "invoice.written");
        }
    }

    @Nested
    @OutboxTest(
            beans = {Shop.class, Echo.class},
            exclude = Shop.Billing.class)
    class WithAReplacedConsumer {
        @Inject
        Shop.Orders orders;

        @Test
        void aCycleEndsWithAnError(TestOutbox outbox) {
            orders.place("ann", "tea");

            assertThatThrownBy(outbox::relay).hasMessageContaining("Check them for a cycle");
            assertThat(outbox.committed(Shop.InvoiceWritten.class)).isEmpty();
        }
    }

    @ApplicationScoped
    public static class Echo {
        @Inject
        Shop.Orders orders;

        @Incoming("orders")
        public void on(OrderPlaced event) {
            orders.place(event.customer(), event.item().equals("tea") ? "coffee" : "tea");
        }
    }
}
