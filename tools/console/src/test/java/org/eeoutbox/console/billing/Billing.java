package org.eeoutbox.console.billing;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Takes every record of its topic. Fails on a negative amount, and hangs on zero. */
@ApplicationScoped
public class Billing {
    static final CountDownLatch HANG = new CountDownLatch(1);

    public record Order(String customer, int cents) {}

    @PersistenceContext
    EntityManager em;

    @Incoming("orders")
    @Idempotent("billing")
    public void bill(Order order) throws InterruptedException {
        em.createNativeQuery("INSERT INTO invoice (customer, cents) VALUES (?, ?)")
                .setParameter(1, order.customer())
                .setParameter(2, order.cents())
                .executeUpdate();
        if (order.cents() < 0) {
            throw new IllegalArgumentException("The amount must not be negative");
        } else if (order.cents() == 0) {
            HANG.await();
        }
    }
}
