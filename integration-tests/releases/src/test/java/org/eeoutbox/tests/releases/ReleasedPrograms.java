package org.eeoutbox.tests.releases;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;

/** Programs that worked on release 5 and not on release 6. They also run on the jars of b5f81a92, and so must use nothing newer. */
public final class ReleasedPrograms {

    private ReleasedPrograms() {}

    @ConsumedEvent(type = "paid")
    public record Paid(String account, int number) {}

    /** Writes the table effect, unless the table poison lists it. */
    @ApplicationScoped
    public static class Journal {
        @PersistenceContext
        EntityManager em;

        @Transactional
        public void add(String effect) {
            if (!em.createNativeQuery("SELECT 1 FROM poison WHERE effect = ?1")
                    .setParameter(1, effect)
                    .getResultList()
                    .isEmpty()) {
                throw new IllegalStateException("Not yet.");
            }
            em.createNativeQuery("INSERT INTO effect (name) VALUES (?1)")
                    .setParameter(1, effect)
                    .executeUpdate();
        }
    }

    /** Two beans override its method, for channels that read the same topic. */
    public abstract static class Projection {
        @Inject
        Journal journal;

        @Incoming("search")
        @Idempotent("projection")
        public abstract void on(Paid event);
    }

    @ApplicationScoped
    public static class Search extends Projection {
        @Override
        @Incoming("search")
        public void on(Paid event) {
            journal.add("search " + event.account() + event.number());
        }
    }

    @ApplicationScoped
    public static class Reports extends Projection {
        @Override
        @Incoming("reports")
        public void on(Paid event) {
            journal.add("reports " + event.account() + event.number());
        }
    }

    public abstract static class Invoicing {
        @Inject
        Journal journal;

        @Incoming("payments")
        @Idempotent("invoicing")
        public void on(Paid event) {
            journal.add("invoice " + event.account() + event.number());
        }
    }

    /** Repeats only {@code @Incoming}, so release 5 has named it after its class. */
    @ApplicationScoped
    public static class Invoices extends Invoicing {
        @Override
        @Incoming("payments")
        public void on(Paid event) {
            super.on(new Paid(event.account().strip(), event.number()));
        }
    }

    public record Heading(String id, String source, String type, String subject) {}

    /** Reads the attributes of CloudEvents that have no content type. */
    @ApplicationScoped
    public static class Headings {
        @Inject
        Journal journal;

        @Incoming("headings")
        public void on(Heading event) {
            journal.add("heading " + event.id() + " " + event.source() + " " + event.type() + " " + event.subject());
        }
    }
}
