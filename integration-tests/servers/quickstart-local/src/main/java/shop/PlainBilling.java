package shop;

import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.jspecify.annotations.NullMarked;

/** {@link Billing} without the outbox: an EJB that starts with the application, as the relay does. */
@NullMarked
@Singleton
@Startup
public class PlainBilling {
    @PersistenceContext
    @SuppressWarnings("NullAway.Init")
    EntityManager em;

    /** Bills an order in the caller's transaction. */
    public void on(OrderPlaced event) {
        em.persist(Invoice.of(event));
    }
}
