package org.eeoutbox.testing.junit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;

/** An application with a local channel, a channel to a broker and one from a broker. */
public final class Shop {
    private Shop() {}

    @Outboxed(aggregate = "customer", type = "order.placed", channel = "orders")
    public record OrderPlaced(@AggregateId String customer, String item) {}

    @Outboxed(aggregate = "invoice", type = "invoice.written", channel = "invoices")
    public record InvoiceWritten(
            @AggregateId long number, @Sensitive String item) {}

    @ConsumedEvent(type = "fee.charged")
    public record FeeCharged(String item) {}

    @Entity(name = "Invoice")
    public static class Invoice {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        UUID reference = UUID.randomUUID();
        String item;
    }

    @ApplicationScoped
    public static class Orders {
        @Inject
        Event<OrderPlaced> placed;

        @Transactional
        public void place(String customer, String item) {
            placed.fire(new OrderPlaced(customer, item));
        }
    }

    @ApplicationScoped
    public static class Billing {
        private final Map<String, Exception> failures = new ConcurrentHashMap<>();
        private final List<String> calls = new CopyOnWriteArrayList<>();
        private final List<String> seen = new CopyOnWriteArrayList<>();

        @PersistenceContext
        EntityManager em;

        @Inject
        Event<InvoiceWritten> written;

        @Incoming("orders")
        @Idempotent("billing")
        public void onOrder(OrderPlaced event) throws Exception {
            bill(event.item());
        }

        @Incoming("payments")
        @Idempotent("fees")
        public void onFee(FeeCharged event) throws Exception {
            bill(event.item());
        }

        @Incoming("orders")
        public void withoutInbox(OrderPlaced event) {
            seen.add(event.item());
        }

        private void bill(String item) throws Exception {
            calls.add(item);
            Invoice invoice = new Invoice();
            invoice.item = item;
            em.persist(invoice);
            em.flush();
            written.fire(new InvoiceWritten(invoice.id, item));
            if (failures.containsKey(item)) {
                throw failures.get(item);
            }
        }

        List<String> billed() {
            return em.createQuery("SELECT i FROM Invoice i ORDER BY i.id", Invoice.class).getResultList().stream()
                    .map(invoice -> invoice.item)
                    .toList();
        }

        Map<String, Exception> failures() {
            return failures;
        }

        List<String> calls() {
            return calls;
        }

        List<String> seen() {
            return seen;
        }
    }
}
