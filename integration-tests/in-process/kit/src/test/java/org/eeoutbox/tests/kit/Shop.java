package org.eeoutbox.tests.kit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Table;
import jakarta.transaction.Transactional;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** An application that bills each item once. */
public final class Shop {
    static final String HIBERNATE = "jakarta.persistence.provider=org.hibernate.jpa.HibernatePersistenceProvider";

    private Shop() {}

    @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
    public record OrderPlaced(@AggregateId String item) {}

    @Entity(name = "Invoice")
    @Table(name = "invoice")
    public static class Invoice {
        @Id
        @Size(max = 10)
        String item;
    }

    @ApplicationScoped
    public static class Orders {
        @Inject
        Event<OrderPlaced> placed;

        @Transactional
        public void place(String item) {
            placed.fire(new OrderPlaced(item));
        }
    }

    @ApplicationScoped
    public static class Billing {
        private final Map<String, RuntimeException> failures = new ConcurrentHashMap<>();

        @PersistenceContext
        EntityManager em;

        @Incoming("orders")
        @Idempotent("billing")
        public void on(OrderPlaced event) {
            RuntimeException failure = failures.remove(event.item());
            if (failure != null) {
                throw failure;
            }
            Invoice invoice = new Invoice();
            invoice.item = event.item();
            em.persist(invoice);
        }

        public void failOnce(String item, RuntimeException failure) {
            failures.put(item, failure);
        }

        public List<String> billed() {
            return em.createQuery("SELECT i.item FROM Invoice i ORDER BY i.item", String.class)
                    .getResultList();
        }
    }
}
