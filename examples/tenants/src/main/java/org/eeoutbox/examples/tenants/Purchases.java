package org.eeoutbox.examples.tenants;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.math.BigDecimal;

@ApplicationScoped
@Transactional
@Path("purchases")
public class Purchases {
    @PersistenceContext
    EntityManager em;

    @Inject
    Event<OrderPlaced> placed;

    @POST
    public void add(@FormParam("id") long id, @FormParam("total") BigDecimal total) {
        Purchase purchase = new Purchase();
        purchase.orderId = id;
        purchase.total = total;
        em.persist(purchase);
    }

    /** Bills the purchases of the thread's tenant. */
    public void billAll() {
        for (Purchase purchase :
                em.createQuery("SELECT p FROM Purchase p", Purchase.class).getResultList()) {
            placed.fire(new OrderPlaced(purchase.orderId, purchase.total));
            em.remove(purchase);
        }
    }
}
