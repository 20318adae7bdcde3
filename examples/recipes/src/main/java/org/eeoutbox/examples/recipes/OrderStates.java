package org.eeoutbox.examples.recipes;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

@ApplicationScoped
public class OrderStates {

    @PersistenceContext
    EntityManager em;

    /** Commits with the consumer's call. */
    public void markReserved(String orderId) {
        set(orderId, "reserved");
    }

    /** Commits on its own, since the consumer's transaction is about to roll back. */
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void markFailed(String orderId, int attempts) {
        set(orderId, "failed after " + attempts + " attempts");
    }

    private void set(String orderId, String state) {
        em.createNativeQuery("UPDATE shop_order SET state = ? WHERE id = ?")
                .setParameter(1, state)
                .setParameter(2, orderId)
                .executeUpdate();
    }
}
