package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;

@ApplicationScoped
@Path("orders")
public class Orders {
    @PersistenceContext
    EntityManager em;

    @Inject
    Event<OrderPlaced> placed;

    @POST
    @Transactional
    public void place(@FormParam("total") BigDecimal total) {
        // Save your own entities here: they and the event commit together.
        placed.fire(new OrderPlaced(UUID.randomUUID(), total));
    }

    @GET
    @Path("invoices")
    @Produces("application/json")
    public List<Invoice> invoices() {
        return em.createQuery("SELECT i FROM Invoice i", Invoice.class).getResultList();
    }
}
