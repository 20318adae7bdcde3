package enterprise.core;

import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Fires from a timer, once for each order. */
@Singleton
public class Reminders {
    @PersistenceContext
    EntityManager em;

    @Inject
    Event<OrderEvent> events;

    @Schedule(hour = "*", minute = "*", second = "*/2", persistent = false)
    void remind() {
        for (Purchase purchase : em.createQuery("SELECT p FROM Purchase p WHERE p.reminded = false", Purchase.class)
                .getResultList()) {
            purchase.markReminded();
            events.fire(new OrderEvent(purchase.id, "reminded"));
        }
    }
}
