package org.eeoutbox.tests.existing;

import jakarta.ejb.Stateless;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.tests.existing.events.OrderPlaced;
import org.jspecify.annotations.Nullable;

/** A consumer that is an EJB. */
@Stateless
public class Billing {
    @PersistenceContext
    private EntityManager em;

    @Incoming("orders")
    @Idempotent("billing")
    public void on(OrderPlaced order) {
        Invoice invoice = new Invoice();
        invoice.id = order.getNumber();
        invoice.cents = order.getAmount();
        invoice.iban = order.getIban();
        em.persist(invoice);
    }

    public @Nullable Invoice find(String number) {
        return em.find(Invoice.class, number);
    }
}
