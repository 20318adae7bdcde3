package org.eeoutbox.stores;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Each consumer inserts a row into whichever database it is routed to. No constraint prevents a second row. */
@ApplicationScoped
public class LedgerConsumers {

    private final Set<String> failed = ConcurrentHashMap.newKeySet();

    @PersistenceContext
    EntityManager em;

    /** Consumes the local channel. */
    @Incoming("local")
    @Idempotent("billing")
    public void bill(Ledger.Local event) {
        apply("local", event.entry());
    }

    /** Consumes the application's own topic. */
    @Incoming("remote")
    @Idempotent("shipping")
    public void ship(Ledger.Remote event) {
        apply("remote", event.entry());
    }

    /** A call that is about to fail inserts a row that belongs to no entry, so that a missing rollback shows. */
    private void apply(String channel, Ledger.Entry entry) {
        boolean fails = entry.flaky() && failed.add(channel + " " + entry.key());
        em.createNativeQuery("INSERT INTO effect (channel, tenant, account, entry_key) VALUES (?, ?, ?, ?)")
                .setParameter(1, channel)
                .setParameter(2, entry.tenant())
                .setParameter(3, entry.account())
                .setParameter(4, fails ? "failed-" + entry.key() : entry.key())
                .executeUpdate();
        if (fails) {
            throw new IllegalStateException("The first call fails");
        }
    }
}
