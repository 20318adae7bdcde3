package org.eeoutbox.tests.serverdefaults.ledger;

import jakarta.ejb.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.jspecify.annotations.NullMarked;

/** Starts at its first call, after the relay's EJB. A server that stops singletons in reverse order stops this one first. */
@NullMarked
@Singleton
public class Ledger {
    @PersistenceContext
    EntityManager em;

    public void book(String account) {
        em.createNativeQuery("INSERT INTO booking VALUES (?1)")
                .setParameter(1, account)
                .executeUpdate();
    }
}
