package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

@ApplicationScoped
public class Versions {
    @PersistenceContext
    EntityManager em;

    @Incoming("versions")
    @Idempotent("versions")
    public void edit(Events.Versions event) {
        em.find(Contract.class, "edited").edit();
    }

    @Incoming("increments")
    @Idempotent("increments")
    public void increment(Events.Increments event) {
        em.lock(em.find(Contract.class, "optimistic-increment"), LockModeType.OPTIMISTIC_FORCE_INCREMENT);
    }

    @Incoming("locks")
    @Idempotent("locks")
    public void lock(Events.Locks event) {
        em.find(Contract.class, "pessimistic", LockModeType.PESSIMISTIC_WRITE).edit();
        em.find(Contract.class, "pessimistic-increment", LockModeType.PESSIMISTIC_FORCE_INCREMENT);
    }

    @Incoming("optimistic")
    @Idempotent("optimistic")
    public void check(Events.Optimistic event) {
        em.find(Contract.class, "optimistic", LockModeType.OPTIMISTIC);
        em.find(Contract.class, "edited-increment", LockModeType.OPTIMISTIC_FORCE_INCREMENT)
                .edit();
    }

    @Incoming("flushes")
    @Idempotent("flushes")
    public void flush(Events.Flushes event) {
        Contract twice = em.find(Contract.class, "flushed");
        twice.edit();
        em.flush();
        twice.edit();
    }

    /** Creates a parcel, and scans the previous one. */
    @Incoming("listeners")
    @Idempotent("listeners")
    public void ship(Events.Listeners event) {
        em.persist(new Parcel(event.number()));
        em.find(Parcel.class, 100).scan();
        if (event.number() > 1) {
            em.find(Parcel.class, event.number() - 1).scan();
        }
    }
}
