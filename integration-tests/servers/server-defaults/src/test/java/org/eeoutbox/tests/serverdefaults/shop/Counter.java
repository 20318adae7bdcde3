package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.ejb.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Has the container's write lock, as a singleton does by default. */
@Singleton
public class Counter {
    @PersistenceContext
    EntityManager em;

    @Incoming("singleton")
    @Idempotent("singleton")
    public void on(Events.ForSingleton event) {
        Tally.add(em, "singleton", 1);
    }
}
