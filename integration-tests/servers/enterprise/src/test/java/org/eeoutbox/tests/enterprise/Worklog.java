package org.eeoutbox.tests.enterprise;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** A consumer without the inbox, for the EJB jar. Each call leaves a row, and those of "slow" items take their time. */
@ApplicationScoped
public class Worklog {
    @PersistenceContext
    EntityManager em;

    @Incoming("work")
    @Transactional
    public void on(String item) {
        em.createNativeQuery("INSERT INTO worklog SELECT ?1 FROM pg_sleep(?2)")
                .setParameter(1, item)
                .setParameter(2, item.startsWith("slow") ? 0.25 : 0.0)
                .executeUpdate();
    }
}
