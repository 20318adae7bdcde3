package shop;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;

@Stateless
@Path("orders")
public class Orders {
    @PersistenceContext
    EntityManager em;

    @Inject
    OrderSender sender;

    @POST
    public void place(@FormParam("total") BigDecimal total) {
        // Save your own entities here.
        sender.send(new OrderPlaced(UUID.randomUUID().toString(), total));
    }

    @GET
    @Path("invoices")
    @Produces("application/json")
    public List<Invoice> invoices() {
        return em.createQuery("SELECT i FROM Invoice i", Invoice.class).getResultList();
    }
}
