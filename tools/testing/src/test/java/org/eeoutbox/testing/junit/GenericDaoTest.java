package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Stateless;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.lang.reflect.ParameterizedType;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.testing.junit.Shop.Invoice;
import org.eeoutbox.testing.junit.Shop.OrderPlaced;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Session beans that read their entity's class from their own. */
@NullMarked
@OutboxTest(
        beans = {Shop.class, GenericDaoTest.Invoices.class, GenericDaoTest.EagerInvoices.class},
        exclude = Shop.Billing.class)
class GenericDaoTest {
    @EJB
    Invoices invoices;

    @EJB
    EagerInvoices eager;

    @Test
    void thisIsAnInstanceOfTheBeansOwnClass(TestOutbox outbox) {
        invoices.save(invoice("call"));
        outbox.inRolledBackTransaction(() -> invoices.save(invoice("undone")));
        outbox.receive("orders", new OrderPlaced("ann", "tea"));
        outbox.redeliver();

        assertThat(invoices.findAll()).extracting(invoice -> invoice.item).containsExactlyInAnyOrder("call", "tea");
        assertThat(eager.entityClasses()).containsExactly(Invoice.class, Invoice.class);
    }

    private static Invoice invoice(String item) {
        Invoice invoice = new Invoice();
        invoice.item = item;
        return invoice;
    }

    public abstract static class Dao<T> {
        @PersistenceContext
        private EntityManager em;

        @SuppressWarnings("unchecked")
        protected Class<T> entityClass() {
            return (Class<T>) ((ParameterizedType) getClass().getGenericSuperclass()).getActualTypeArguments()[0];
        }

        public void save(T entity) {
            em.persist(entity);
        }

        public List<T> findAll() {
            return em.createQuery("SELECT e FROM " + entityClass().getSimpleName() + " e", entityClass())
                    .getResultList();
        }
    }

    @Stateless
    public static class Invoices extends Dao<Invoice> {
        @Incoming("orders")
        @Idempotent("invoices")
        public void on(OrderPlaced event) {
            save(entityClass().cast(invoice(event.item())));
        }
    }

    @Singleton
    public static class EagerInvoices extends Dao<Invoice> {
        private final Class<?> inConstructor = entityClass();
        private Class<?> inCallback = Object.class;

        @PostConstruct
        void start() {
            inCallback = entityClass();
        }

        public List<Class<?>> entityClasses() {
            return List.of(inConstructor, inCallback);
        }
    }
}
