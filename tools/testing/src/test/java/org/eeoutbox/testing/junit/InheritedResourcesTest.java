package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceUnit;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Arrays;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.testing.junit.Shop.Invoice;
import org.eeoutbox.testing.junit.Shop.OrderPlaced;
import org.junit.jupiter.api.Test;

/** Applications often keep their resources in an abstract base class. */
@OutboxTest(
        beans = {Shop.class, InheritedResourcesTest.Beans.class},
        exclude = Shop.Billing.class)
class InheritedResourcesTest {
    @EJB
    Beans.Till till;

    @PersistenceContext
    EntityManager em;

    @Test
    void consumersAndSessionBeansGetWhatTheyInherit(TestOutbox outbox) {
        till.write("call");
        outbox.receive("orders", new OrderPlaced("ann", "tea"));

        assertThat(em.createQuery("SELECT i.item FROM Invoice i", String.class).getResultList())
                .containsExactlyInAnyOrder("Till: call", "Till: tea", "Clerk: tea");
    }

    abstract static class Fields<T> {
        @PersistenceContext
        private EntityManager em;

        @PersistenceUnit
        private EntityManagerFactory factory;

        @Resource
        private DataSource source;

        @EJB
        private Beans.Labels labels;

        protected void persist(T entity) {
            assertThat(Arrays.asList(em, factory, source, labels)).doesNotContainNull();
            em.persist(entity);
        }
    }

    public abstract static class Setters extends Fields<Invoice> {
        private EntityManager em;
        private EntityManagerFactory factory;
        private TransactionSynchronizationRegistry registry;
        private Beans.Labels labels;

        @PersistenceContext
        void setEm(EntityManager em) {
            this.em = em;
        }

        @PersistenceUnit
        protected void setFactory(EntityManagerFactory factory) {
            this.factory = factory;
        }

        @Resource
        public void setRegistry(TransactionSynchronizationRegistry registry) {
            this.registry = registry;
        }

        @EJB
        public void setLabels(Beans.Labels labels) {
            this.labels = labels;
        }

        protected void write(String writer, String item) {
            assertThat(Arrays.asList(em, factory, registry, labels)).doesNotContainNull();
            Invoice invoice = new Invoice();
            invoice.item = labels.of(writer, item);
            persist(invoice);
        }
    }

    static class Beans {
        @Stateless
        public static class Labels {
            public String of(String writer, String item) {
                return writer + ": " + item;
            }
        }

        @Stateless
        public static class Till extends Setters {
            public void write(String item) {
                write("Till", item);
            }

            @Incoming("orders")
            @Idempotent("till")
            public void on(OrderPlaced event) {
                write(event.item());
            }
        }

        @ApplicationScoped
        public static class Clerk extends Setters {
            @Incoming("orders")
            @Idempotent("clerk")
            public void on(OrderPlaced event) {
                write("Clerk", event.item());
            }
        }
    }
}
