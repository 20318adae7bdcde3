package org.eeoutbox.tests.serverdefaults.habits;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Five channels' consumers, each of which needs a second connection at the end of its work. */
@ApplicationScoped
@Idempotent("audits")
public class Audits {

    @Outboxed(aggregate = "one", type = "one", channel = "one")
    public record One(@AggregateId String id) {}

    @Outboxed(aggregate = "two", type = "two", channel = "two")
    public record Two(@AggregateId String id) {}

    @Outboxed(aggregate = "three", type = "three", channel = "three")
    public record Three(@AggregateId String id) {}

    @Outboxed(aggregate = "four", type = "four", channel = "four")
    public record Four(@AggregateId String id) {}

    @Outboxed(aggregate = "five", type = "five", channel = "five")
    public record Five(@AggregateId String id) {}

    @ApplicationScoped
    public static class Journal {
        @PersistenceContext
        EntityManager em;

        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void write(Object event) {
            em.persist(new Ticket(event.toString()));
        }
    }

    @Inject
    Journal journal;

    @Incoming("one")
    public void one(One event) {
        work(event);
    }

    @Incoming("two")
    public void two(Two event) {
        work(event);
    }

    @Incoming("three")
    public void three(Three event) {
        work(event);
    }

    @Incoming("four")
    public void four(Four event) {
        work(event);
    }

    @Incoming("five")
    public void five(Five event) {
        work(event);
    }

    private void work(Object event) {
        LockSupport.parkNanos(400_000_000);
        journal.write(event);
    }
}
