package org.eeoutbox.examples.billing;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Bills orders. The incoming event's id, the invoice and the outgoing event are stored in one transaction. */
@ApplicationScoped
public class Billing {

    private static final BigDecimal CREDIT_LIMIT = new BigDecimal("10000");

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<InvoiceWritten> written;

    @Inject
    Event<InvoiceDeclined> declined;

    @Inject
    Event<InvoiceCancelled> cancelled;

    /** Declining is an outcome, so it fires an event. An exception would only be retried. */
    @Incoming("orders")
    @Idempotent("billing")
    public void bill(OrderPlaced order) {
        if (order.total().compareTo(CREDIT_LIMIT) > 0) {
            declined.fire(new InvoiceDeclined(order.customer(), order.orderId(), "credit-limit"));
            return;
        }
        Invoice invoice = new Invoice(order.orderId(), order.customer(), order.total());
        em.persist(invoice);
        written.fire(new InvoiceWritten(order.customer(), invoice.getNumber(), order.orderId(), order.total()));
    }

    /** Comes after {@link #bill}: the events of a customer keep their order. A declined order has no invoice. */
    @Incoming("orders")
    @Idempotent("billing")
    public void cancel(OrderCancelled order) {
        for (Invoice invoice : invoicesOf(order.orderId())) {
            invoice.cancel();
            cancelled.fire(new InvoiceCancelled(invoice.getCustomer(), invoice.getNumber()));
        }
    }

    private List<Invoice> invoicesOf(UUID order) {
        return em.createQuery("SELECT i FROM Invoice i WHERE i.orderId = :order", Invoice.class)
                .setParameter("order", order)
                .getResultList();
    }
}
