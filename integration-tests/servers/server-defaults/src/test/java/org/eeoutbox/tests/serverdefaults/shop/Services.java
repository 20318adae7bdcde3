package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.NoResultException;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Consumers that call other beans, catch their exceptions, and fire events of their own. */
@ApplicationScoped
public class Services {
    @PersistenceContext
    EntityManager em;

    @Inject
    Bookkeeper bookkeeper;

    @Inject
    Register register;

    @Inject
    Event<Events.Forwarded> forwarded;

    @Incoming("orders")
    @Idempotent("orders")
    public void order(Events.Orders event) {
        em.persist(new Note("orders", event.number(), "invoice"));
    }

    @Incoming("reprocessed")
    @Idempotent("reprocessed")
    public void reprocessed(Events.Reprocessed event) {
        em.persist(new Note("reprocessed", event.number(), "invoice"));
    }

    /** The first call outlasts the relay's claim, as a first call on a cold server may. */
    @Incoming("slow-call")
    @Idempotent("slow-call")
    public void warmUp(Events.SlowCall event) throws InterruptedException {
        if (event.number() == 1) {
            Thread.sleep(2_000);
        }
        em.persist(new Note("slow-call", event.number(), "invoice"));
    }

    @Incoming("calls-stateless")
    @Idempotent("calls-stateless")
    public void credit(Events.CallsStateless event) {
        try {
            bookkeeper.credit(3, event.number(), 12);
            em.persist(new Note("calls-stateless", event.number(), "credited"));
        } catch (Bookkeeper.OverLimitException e) {
            em.persist(new Note("calls-stateless", event.number(), "refused"));
        }
    }

    @Incoming("calls-singleton")
    @Idempotent("calls-singleton")
    public void count(Events.CallsSingleton event) {
        register.count();
    }

    /** Finds or creates the note of the event's remainder. */
    @Incoming("no-result")
    @Idempotent("no-result")
    public void group(Events.NoResult event) {
        int remainder = event.number() % 3;
        try {
            em.createQuery("SELECT n FROM Note n WHERE n.consumer = 'no-result' AND n.event = :remainder", Note.class)
                    .setParameter("remainder", remainder)
                    .getSingleResult()
                    .append(Integer.toString(event.number()));
        } catch (NoResultException e) {
            em.persist(new Note("no-result", remainder, event.number()));
        }
    }

    @Incoming("forwards")
    @Idempotent("forwards")
    public void forward(Events.Forwards event) {
        forwarded.fire(new Events.Forwarded(event.key(), event.number()));
    }

    /** Appends a digit, so that the total shows the order. */
    @Incoming("forwarded")
    @Idempotent("forwarded")
    public void receive(Events.Forwarded event) {
        Account account = em.find(Account.class, 5);
        account.add(9 * account.getTotal() + event.number());
    }
}
