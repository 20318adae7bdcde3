package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Consumes events that hold Jackson's trees, in an application without outbox-jackson. */
@ApplicationScoped
public class Documents {
    @PersistenceContext
    EntityManager em;

    @Incoming("json-node")
    @Idempotent("json-node")
    public void on(Events.WithJsonNode event) {
        em.persist(new Note("json-node", event.number(), event.payload()));
    }
}
