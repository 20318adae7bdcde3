package org.eeoutbox.bench.isolation;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** The application's transactions, and the table in which they and the consumers leave a row. */
@ApplicationScoped
public class OrderDesk {

    @PersistenceContext
    EntityManager em;

    @Inject
    @SuppressWarnings("NullAway.Init")
    Event<Object> events;

    /** Fires an event of the order. */
    @Transactional
    public void change(String channel, String order, int change) {
        log("fired", order, change);
        events.fire(OrderChanges.of(channel, order, change));
    }

    /** Needs a connection, and nothing of the outbox. */
    @Transactional
    public Object stock() {
        return em.createNativeQuery("SELECT quantity FROM stock").getSingleResult();
    }

    /** Inserts a row in the caller's transaction. */
    public void log(String step, String order, int change) {
        em.createNativeQuery("INSERT INTO order_log (step, order_id, change) VALUES (?1, ?2, ?3)")
                .setParameter(1, step)
                .setParameter(2, order)
                .setParameter(3, change)
                .executeUpdate();
    }
}
