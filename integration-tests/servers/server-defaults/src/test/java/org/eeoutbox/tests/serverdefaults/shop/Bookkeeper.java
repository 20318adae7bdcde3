package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.ejb.Stateless;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

@Stateless
public class Bookkeeper {
    public static class OverLimitException extends Exception {
        private static final long serialVersionUID = 1;
    }

    @PersistenceContext
    EntityManager em;

    @Incoming("stateless")
    @Idempotent("stateless")
    public void on(Events.ForStateless event) {
        em.find(Account.class, 2).add(event.number());
    }

    public void credit(int id, int amount, int limit) throws OverLimitException {
        Account account = em.find(Account.class, id);
        if (account.getTotal() + amount > limit) {
            throw new OverLimitException();
        }
        account.add(amount);
    }
}
