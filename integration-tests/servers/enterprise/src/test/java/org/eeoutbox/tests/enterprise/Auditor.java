package org.eeoutbox.tests.enterprise;

import jakarta.ejb.Stateless;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** A consumer that is an EJB. */
@Stateless
public class Auditor {
    @PersistenceContext
    EntityManager em;

    @Incoming("openings")
    @Idempotent("auditor")
    public void on(Opened event) {
        record(event.id(), "auditor");
    }

    public void record(String id, String consumer) {
        em.createNativeQuery("INSERT INTO journalentry (id, purchase, description) VALUES (?, ?, ?)")
                .setParameter(1, UUID.randomUUID().toString())
                .setParameter(2, id)
                .setParameter(3, consumer)
                .executeUpdate();
    }
}
