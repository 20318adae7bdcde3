package org.eeoutbox.stores;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** The business transaction of the fault runs. */
@ApplicationScoped
public class Ledger {

    /**
     * An entry of an account.
     *
     * @param tenant who has written it, which the outbox does not know from here
     * @param key unique among all tenants
     * @param flaky whether each consumer's first call on a node fails
     */
    public record Entry(String tenant, String account, String key, boolean flaky) {}

    /** Delivered within the application. */
    @Outboxed(aggregate = "account", type = "entry.local", channel = "local")
    public record Local(@AggregateId String account, Entry entry) {}

    /** Delivered through Kafka. */
    @Outboxed(aggregate = "account", type = "entry.remote", channel = "remote")
    public record Remote(@AggregateId String account, Entry entry) {}

    @PersistenceContext
    EntityManager em;

    @Inject
    @SuppressWarnings("NullAway.Init")
    Event<Object> events;

    /** Numbers the entry under the lock of its account, and so in commit order, and fires an event on each channel. */
    @Transactional
    public void post(Entry entry, boolean rollBack) {
        em.createNativeQuery(
                        "WITH counted AS (INSERT INTO account VALUES (?, 1) ON CONFLICT (id)"
                                + " DO UPDATE SET entries = account.entries + 1 RETURNING id, entries)"
                                + " INSERT INTO entry (account, number, tenant, entry_key) SELECT id, entries, ?, ? FROM counted")
                .setParameter(1, entry.account())
                .setParameter(2, entry.tenant())
                .setParameter(3, entry.key())
                .executeUpdate();
        events.fire(new Local(entry.account(), entry));
        events.fire(new Remote(entry.account(), entry));
        if (rollBack) {
            throw new IllegalStateException("The client has asked for a rollback");
        }
    }
}
