package org.eeoutbox.console.incident;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** Billing's calls take as long as the table tax_service says, and hang while that table is locked. */
@NullMarked
@ApplicationScoped
@Path("checkout")
public class TaxedShop {
    @Outboxed(channel = "orders", aggregate = "order", type = "item.ordered")
    public record Ordered(@AggregateId String order, int quantity) {}

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Ordered> events;

    @GET
    public String ready() {
        return "ready";
    }

    @POST
    @Transactional
    public void order(@QueryParam("order") String order, @QueryParam("quantity") int quantity) {
        events.fire(new Ordered(order, quantity));
    }

    @Incoming("orders")
    @Idempotent("billing")
    public void charge(Ordered event) {
        em.createNativeQuery("SELECT 1 FROM tax_service, pg_sleep(seconds)").getResultList();
        if (event.quantity() < 1) {
            throw new IllegalArgumentException("The quantity must be positive, but is " + event.quantity());
        }
    }

    @Incoming("orders")
    @Idempotent("shipping")
    public void ship(Ordered event) {
        em.createNativeQuery("INSERT INTO shipment (order_id) VALUES (?)")
                .setParameter(1, event.order())
                .executeUpdate();
    }
}
