package org.eeoutbox.console.incident;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

@ApplicationScoped
public class Billing {
    @PersistenceContext
    EntityManager em;

    @Incoming("orders")
    @Idempotent("billing")
    public void on(Order.Local order) {
        store(order);
    }

    @Incoming("web-orders")
    @Idempotent("web-billing")
    public void onWeb(Order.Remote order) {
        store(order);
    }

    private void store(Order order) {
        if (!em.createNativeQuery("SELECT 1 FROM outage").getResultList().isEmpty()) {
            throw new IllegalStateException("The payment service is down");
        }
        em.createNativeQuery("INSERT INTO invoice (order_id, quantity) VALUES (?, ?)")
                .setParameter(1, order.order())
                .setParameter(2, order.quantity())
                .executeUpdate();
        if (order.quantity() < 1) {
            throw new IllegalArgumentException("The quantity must be positive, but is " + order.quantity());
        }
    }
}
