package org.eeoutbox.tests.consumer;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** Consumers that need a connection right after the outbox has used one on their thread. */
@NullMarked
public final class Freight {

    private Freight() {}

    @Outboxed(aggregate = "crate", type = "crate.loaded", channel = "crates")
    public record Loaded(@AggregateId UUID id, int number) {}

    @Outboxed(aggregate = "pallet", type = "pallet.stacked", channel = "pallets")
    public record Stacked(@AggregateId UUID id, int number) {}

    @ApplicationScoped
    public static class Customs {
        @Inject
        Calls calls;

        @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
        TransactionSynchronizationRegistry transaction;

        /** Fails once with the first event, which is then parked. */
        @Incoming("crates")
        @Idempotent("customs")
        public void on(Loaded event) {
            if (calls.add(event.id(), "customs " + event.number()) == 1 && event.number() == 1) {
                throw new IllegalStateException("The office is closed.");
            }
        }

        @Incoming("pallets")
        @Idempotent("customs")
        public void on(Stacked event) {
            if (transaction.getResource(Stacked.class) == null) {
                transaction.putResource(Stacked.class, true);
                calls.add("transactions " + event.id(), "from " + event.number());
            }
            calls.add(event.id(), Integer.toString(event.number()));
        }
    }

    /** Has no inbox. */
    @ApplicationScoped
    public static class Scales {
        @Inject
        Calls calls;

        @PersistenceContext
        EntityManager em;

        @Incoming("crates")
        @Transactional
        public void on(Loaded event) {
            em.createNativeQuery("SELECT 1").getSingleResult();
            calls.add("scales " + event.id(), "weighed " + event.number());
        }
    }
}
