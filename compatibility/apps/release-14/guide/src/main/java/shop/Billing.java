package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.PermanentFailureException;

@ApplicationScoped
public class Billing {
    @PersistenceContext
    EntityManager em;

    @Incoming("orders")
    @Idempotent("billing")
    public void on(OrderPlaced event) {
        if (event.total().signum() < 0) {
            throw new PermanentFailureException("The total is negative.");
        }
        em.persist(Invoice.of(event));
    }

    @Incoming("orders")
    @Idempotent("billing")
    public void on(OrderCancelled event) {
        em.find(Invoice.class, event.orderId().toString()).cancel();
    }
}
