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

/** Fires and consumes {@link Packed} on the default channel. */
@ApplicationScoped
@Path("packed")
public class Packing {
    @Outboxed(aggregate = "parcel", type = "parcel.packed")
    public record Packed(@AggregateId String parcel) {}

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Packed> packed;

    @POST
    @Transactional
    public void fire(String parcel) {
        packed.fire(new Packed(parcel));
    }

    @Incoming("outbox")
    @Idempotent("packing")
    public void on(Packed event) {
        em.createNativeQuery("INSERT INTO effect (parcel, step) VALUES (?, 'packed')")
                .setParameter(1, event.parcel())
                .executeUpdate();
    }
}
