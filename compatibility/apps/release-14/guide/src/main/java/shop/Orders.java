package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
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

    @Inject
    Event<OrderCancelled> cancelled;

    @POST
    @Produces("text/plain")
    @Transactional
    public String place(@FormParam("total") BigDecimal total) {
        UUID id = UUID.randomUUID();
        Purchase purchase = new Purchase();
        purchase.id = id.toString();
        purchase.total = total;
        em.persist(purchase);
        placed.fire(new OrderPlaced(id, total));
        return purchase.id;
    }

    @POST
    @Path("{id}/cancel")
    @Transactional
    public void cancel(@PathParam("id") String id, @FormParam("reason") String reason) {
        Purchase purchase = em.find(Purchase.class, id);
        if (purchase == null) {
            throw new NotFoundException();
        }
        purchase.cancel();
        cancelled.fire(new OrderCancelled(UUID.fromString(id), reason));
    }

    @GET
    @Path("invoices")
    @Produces("application/json")
    public List<Invoice> invoices() {
        return em.createQuery("SELECT i FROM Invoice i", Invoice.class).getResultList();
    }
}
