package org.eeoutbox.tests.quickstart;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Added to the quickstart: many events per aggregate, and two consumers that record their effects. */
@ApplicationScoped
@jakarta.ws.rs.Path("deposits")
public class Deposits {
    static final int ACCOUNTS = 10;
    static final int EACH = 20;

    @Outboxed(aggregate = "account", type = "account.deposited", channel = "deposits")
    public record Deposited(@AggregateId(allowZero = true) int account, int number) {}

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Deposited> deposited;

    @POST
    @Transactional
    public void deposit() {
        for (int number = 1; number <= EACH; number++) {
            for (int account = 0; account < ACCOUNTS; account++) {
                deposited.fire(new Deposited(account, number));
            }
        }
    }

    @Incoming("deposits")
    @Idempotent("balance")
    public void balance(Deposited event) {
        insertEffect("balance", event);
    }

    @Incoming("deposits")
    @Idempotent("statement")
    public void statement(Deposited event) {
        insertEffect("statement", event);
        if (event.number() == EACH / 2) {
            // The test holds this lock until it has killed the server.
            em.createNativeQuery("SELECT 1 FROM pg_advisory_xact_lock_shared(25)")
                    .getResultList();
        }
    }

    private void insertEffect(String consumer, Deposited event) {
        em.createNativeQuery("INSERT INTO effect (consumer, account, number) VALUES (?, ?, ?)")
                .setParameter(1, consumer)
                .setParameter(2, event.account())
                .setParameter(3, event.number())
                .executeUpdate();
    }
}
