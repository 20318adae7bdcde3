package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PostPersist;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
@Tag("guard")
@OutboxTest(beans = EntityCallbackTest.App.class)
class EntityCallbackTest {

    public static class App {
        @Outboxed(aggregate = "ticket", type = "ticket.opened", channel = "tickets")
        public record Opened(@AggregateId String id) {}

        @Entity(name = "Ticket")
        public static class Ticket {
            @Id
            String id = "1";

            @PostPersist
            void announce() {
                CDI.current().getBeanManager().getEvent().fire(new Opened(id));
            }
        }

        @ApplicationScoped
        public static class Tickets {
            @PersistenceContext
            EntityManager em;

            @Transactional
            public void open() {
                em.persist(new Ticket());
            }

            @Incoming("tickets")
            public void on(Opened event) {}
        }
    }

    @Inject
    App.Tickets tickets;

    /** The provider calls it while the transaction is already committing. */
    @Test
    void aCallbackFiresTheTransactionsFirstEvent(TestOutbox outbox) {
        tickets.open();

        assertThat(outbox.committed(App.Opened.class)).containsExactly(new App.Opened("1"));
    }
}
