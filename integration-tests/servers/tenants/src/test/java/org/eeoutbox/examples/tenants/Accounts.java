package org.eeoutbox.examples.tenants;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.spi.Tenants;

@ApplicationScoped
public class Accounts {
    @Outboxed(aggregate = "account", type = "account.paid", channel = "payments")
    public record Paid(@AggregateId long account, long amount) {}

    @PersistenceContext
    EntityManager em;

    @Inject
    Tenants tenants;

    @Inject
    Event<Paid> paid;

    /** Called by a request, so it prepares its own transaction. */
    @Transactional
    public void pay(long id, long amount) {
        tenants.afterBegin(tenants.current().orElseThrow());
        if (em.find(Account.class, id) == null) {
            throw new IllegalArgumentException("There is no account " + id);
        }
        paid.fire(new Paid(id, amount));
    }

    /** Called by the outbox, which has prepared the transaction. */
    @Incoming("payments")
    @Idempotent("accounts")
    public void credit(Paid event) {
        em.createQuery("UPDATE Account a SET a.balance = a.balance + :amount WHERE a.id = :id")
                .setParameter("amount", event.amount())
                .setParameter("id", event.account())
                .executeUpdate();
    }
}
