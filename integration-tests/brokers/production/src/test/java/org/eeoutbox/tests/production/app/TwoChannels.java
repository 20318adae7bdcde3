package org.eeoutbox.tests.production.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** Repeats each change of an order on a second channel, and consumes both. */
@ApplicationScoped
@NullMarked
public class TwoChannels {

    @Outboxed(aggregate = "invoice", type = "invoice.changed", channel = "invoices")
    public record InvoiceChanged(@AggregateId int order, int version) {}

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<InvoiceChanged> invoices;

    void changeInvoice(@Observes OrderChanged event) {
        invoices.fire(new InvoiceChanged(event.order(), event.version()));
    }

    @Incoming("orders")
    @Idempotent("ledger")
    public void onOrder(OrderChanged event) {
        store("orders@ledger", event.order(), event.version());
    }

    @Incoming("invoices")
    @Idempotent("ledger")
    public void onInvoice(InvoiceChanged event) {
        store("invoices@ledger", event.order(), event.version());
    }

    public void store(String consumer, int order, int version) {
        em.createNativeQuery("INSERT INTO effect (consumer, order_id, version) VALUES (?, ?, ?)")
                .setParameter(1, consumer)
                .setParameter(2, order)
                .setParameter(3, version)
                .executeUpdate();
    }
}
