package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.ejb.Lock;
import jakarta.ejb.LockType;
import jakarta.ejb.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

@Singleton
@Lock(LockType.READ)
public class Reporter {
    @PersistenceContext
    EntityManager em;

    @Incoming("read-singleton")
    @Idempotent("read-singleton")
    public void on(Events.ForReadSingleton event) {
        em.find(Account.class, 4).add(event.number());
    }
}
