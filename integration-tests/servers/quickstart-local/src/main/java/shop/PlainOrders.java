package shop;

import jakarta.enterprise.context.ApplicationScoped;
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
import org.jspecify.annotations.NullMarked;

/** {@link Orders} without the outbox: it calls its consumer. */
@NullMarked
@ApplicationScoped
@Path("orders")
@SuppressWarnings("NullAway.Init")
public class PlainOrders {
    @PersistenceContext
    EntityManager em;

    @Inject
    PlainBilling billing;

    /** Places and bills an order. */
    @POST
    @Transactional
    public void place(@FormParam("total") BigDecimal total) {
        billing.on(new OrderPlaced(UUID.randomUUID(), total));
    }

    /** Lists all invoices. */
    @GET
    @Path("invoices")
    @Produces("application/json")
    public List<Invoice> invoices() {
        return em.createQuery("SELECT i FROM Invoice i", Invoice.class).getResultList();
    }
}
