package org.eeoutbox.tests.backlog.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** The only consumer of the broker's channel, and that of a local channel. */
@ApplicationScoped
public class Consumers {
    @PersistenceContext
    EntityManager em;

    @Inject
    Incident incident;

    @Incoming("broker")
    @Idempotent("broker-reader")
    public void fromBroker(Step step) throws InterruptedException {
        take(step);
    }

    @Incoming("local")
    @Idempotent("local-reader")
    public void fromOutbox(Step step) throws InterruptedException {
        take(step);
    }

    private void take(Step step) throws InterruptedException {
        incident.affect(step);
        em.createNativeQuery("INSERT INTO effect (backlog, aggregate, number) VALUES (?, ?, ?)")
                .setParameter(1, step.backlog())
                .setParameter(2, step.aggregate())
                .setParameter(3, step.number())
                .executeUpdate();
    }
}
