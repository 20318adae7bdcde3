package org.eeoutbox.tests.production.app;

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
    public void on(OrderChanged event) {
        em.createNativeQuery("INSERT INTO effect (order_id, version) VALUES (?, ?)")
                .setParameter(1, event.order())
                .setParameter(2, event.version())
                .executeUpdate();
    }
}
