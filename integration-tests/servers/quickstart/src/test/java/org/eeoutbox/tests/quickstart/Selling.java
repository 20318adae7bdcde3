package org.eeoutbox.tests.quickstart;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.jpa.capture.Capture;
import org.jspecify.annotations.NullMarked;

/** Saves each sale with an event, whose consumer saves another row. */
@NullMarked
@ApplicationScoped
@Path("sales")
@SuppressWarnings("NullAway.Init")
public class Selling {
    @Outboxed(aggregate = "sale", type = "sale.made", channel = "sales")
    public record Sold(@AggregateId String id) {}

    private final AtomicBoolean batched = new AtomicBoolean();

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Sold> sold;

    @Resource
    TransactionSynchronizationRegistry registry;

    @POST
    @Transactional
    public void sell(String ids) {
        for (String id : ids.split(",", -1)) {
            em.persist(new Sale(id));
            sold.fire(new Sold(id));
        }
    }

    /** Rolls back after the event's row has been written. */
    @POST
    @Path("undone")
    @Transactional
    public void sellAndRollBack(String id) {
        sell(id);
        em.flush();
        Capture.flush(registry);
        registry.setRollbackOnly();
    }

    @Incoming("sales")
    @Idempotent("billing")
    public void bill(Sold event) {
        em.persist(new Sale("billed " + event.id()));
        if (registry.getResource(Selling.class) != null) {
            batched.set(true);
        }
        registry.putResource(Selling.class, event);
    }

    /** Whether two of the consumer's calls have shared a transaction. */
    @GET
    @Path("batched")
    public String batched() {
        return batched.toString();
    }

    @GET
    @Path("pending")
    public String pending() {
        return em.createNativeQuery("SELECT COUNT(*) FROM outbox_event")
                .getSingleResult()
                .toString();
    }
}
