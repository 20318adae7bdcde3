package org.eeoutbox.tests;

import jakarta.enterprise.context.Dependent;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.jspecify.annotations.NullMarked;

/** Gives a test the application's EntityManager, which Open Liberty injects into beans only. */
@NullMarked
@Dependent
public class Entities {

    @PersistenceContext
    EntityManager em;

    /** {@return the transaction-scoped EntityManager} */
    public EntityManager manager() {
        return em;
    }
}
