package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.ejb.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Has the container's write lock, and is called by a CDI bean. */
@Singleton
public class Register {
    @PersistenceContext
    EntityManager em;

    public void count() {
        Tally.add(em, "calls-singleton", 1);
    }
}
