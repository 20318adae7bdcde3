package org.eeoutbox.tests.quickstart;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Fires and consumes {@link Shipped} on the default channel. */
@ApplicationScoped
@Path("shipped")
public class Shipping {
    @Outboxed(aggregate = "parcel", type = "parcel.shipped")
    public record Shipped(@AggregateId String parcel) {}

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Shipped> shipped;

    @POST
    @Transactional
    public void fire(String parcel) {
        shipped.fire(new Shipped(parcel));
    }

    @Incoming("outbox")
    @Idempotent("shipping")
    public void on(Shipped event) {
        em.createNativeQuery("INSERT INTO effect (parcel, step) VALUES (?, 'shipped')")
                .setParameter(1, event.parcel())
                .executeUpdate();
    }
}
