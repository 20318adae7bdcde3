package org.eeoutbox.tests.quickstart;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;

/** Added to the quickstart: a second consumer, whose service is down while the table {@code outage} has a row. It has no inbox, so any repeated delivery shows. */
@ApplicationScoped
public class Courier {

    static final int POISON = 666;

    @ConsumedEvent(type = "order.placed")
    public record Order(int total) {}

    @PersistenceContext
    EntityManager em;

    @Incoming("orders")
    @Transactional
    public void on(Order order) {
        if (order.total() == POISON) {
            throw new IllegalArgumentException("No such address");
        }
        if (!em.createNativeQuery("SELECT 1 FROM outage").getResultList().isEmpty()) {
            throw new IllegalStateException("The courier has answered 503.");
        }
        em.createNativeQuery("INSERT INTO parcel VALUES (?)")
                .setParameter(1, order.total())
                .executeUpdate();
    }
}
