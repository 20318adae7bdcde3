package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Resource;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.jpa.capture.Capture;
import org.eeoutbox.jpa.capture.CaptureDeployment;
import org.eeoutbox.jpa.wiring.UnitDescriptors;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.eeoutbox.testing.junit.Shop.Invoice;
import org.eeoutbox.testing.junit.Shop.OrderPlaced;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application's only persistence unit needs no {@code mapping-file} line. */
@NullMarked
@Tag("smoke")
@SuppressWarnings("NullAway.Init")
class UnmappedUnitTest {

    @Singleton
    public static class Sales {
        @PersistenceContext
        EntityManager em;

        @Inject
        Event<OrderPlaced> placed;

        @Resource
        TransactionSynchronizationRegistry registry;

        void sell(String item) {
            save(item);
            placed.fire(new OrderPlaced("ann", item));
        }

        @Incoming("orders")
        @Idempotent("billing")
        public void bill(OrderPlaced event) {
            save("billed " + event.item());
        }

        void save(String item) {
            Invoice invoice = new Invoice();
            invoice.item = item;
            em.persist(invoice);
        }

        /** The event is written before the commit fails. */
        void sellAndFailAtTheCommit(String item) {
            sell(item);
            Capture.flush(registry);
            List<?> written =
                    em.createNativeQuery("SELECT type FROM outbox_event").getResultList();
            assertThat(written).hasSize(1);
            em.createQuery("SELECT i FROM Invoice i", Invoice.class).getSingleResult().item = "invalid";
        }

        List<String> items() {
            return em.createQuery("SELECT i.item FROM Invoice i ORDER BY i.id", String.class)
                    .getResultList();
        }
    }

    private final ClassLoader original = Thread.currentThread().getContextClassLoader();
    private final Container container = new Container();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        container.close();
        Thread.currentThread().setContextClassLoader(original);
    }

    @Tag("guard")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.eclipse.persistence.jpa.PersistenceProvider",
                "org.hibernate.jpa.HibernatePersistenceProvider"
            })
    void anEventCommitsAndRollsBackWithTheData(String provider) throws Exception {
        try (KitLog log = new KitLog()) {
            start("<persistence-unit name='shop'><provider>" + provider + "</provider></persistence-unit>");
            TestOutbox outbox = new TestOutbox(container);
            Sales sales = container.beans().select(Sales.class).get();
            outbox.inTransaction(() -> sales.em
                    .createNativeQuery("ALTER TABLE Invoice ADD CHECK (item <> 'invalid')")
                    .executeUpdate());

            outbox.inRolledBackTransaction(() -> sales.sell("rolled back"));
            assertThatThrownBy(() -> outbox.inTransaction(() -> sales.sellAndFailAtTheCommit("failed")))
                    .hasStackTraceContaining("Check constraint violation");
            outbox.inTransaction(() -> sales.sell("book"));
            outbox.relay();

            assertThat(outbox.committed(OrderPlaced.class)).containsExactly(new OrderPlaced("ann", "book"));
            assertThat(sales.items()).containsExactly("book", "billed book");
            assertThat(log.lines("OUTBOX-140")).isEmpty();
            assertThat(container.beans().select(CaptureDeployment.class).get().otherUnit())
                    .as("a second unit, which would prevent batches")
                    .isEmpty();
        }
    }

    @Test
    @Tag("full")
    void theUnitNeedsNoEntities() throws Exception {
        start("<persistence-unit name='shop'><exclude-unlisted-classes/></persistence-unit>");
        TestOutbox outbox = new TestOutbox(container);
        Sales sales = container.beans().select(Sales.class).get();

        outbox.inTransaction(() -> sales.placed.fire(new OrderPlaced("ann", "book")));

        assertThat(sales.em.getMetamodel().getEntities()).isEmpty();
        assertThat(outbox.committed()).hasSize(1);
    }

    @Test
    @Tag("full")
    void oneOfSeveralUnitsNeedsTheLine() {
        assertThatThrownBy(() -> start("<persistence-unit name='shop'/><persistence-unit name='stock'/>"))
                .hasStackTraceContaining("No persistence unit of the application includes the outbox");
    }

    /** Hides the persistence.xml of the other tests. */
    private void start(String units) throws Exception {
        Path file = folder.resolve(UnitDescriptors.FILE);
        Files.createDirectories(folder.resolve("META-INF"));
        Files.writeString(
                file,
                "<persistence xmlns='https://jakarta.ee/xml/ns/persistence' version='3.0'>" + units + "</persistence>");
        Deployment deployment = Deployment.of(UnmappedUnitTest.class)
                .change(List.of(Sales.class, Invoice.class, OrderPlaced.class), List.of());
        Thread.currentThread().setContextClassLoader(new ClassLoader(original) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                return name.equals(UnitDescriptors.FILE)
                        ? Collections.enumeration(List.of(file.toUri().toURL()))
                        : super.getResources(name);
            }
        });
        container.start(deployment, Map.of());
    }
}
