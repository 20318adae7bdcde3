package org.eeoutbox.console.roles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

@ApplicationScoped
@Path("orders")
public class Orders {
    @PersistenceContext
    EntityManager em;

    @Inject
    Event<OrderPlaced> placed;

    @POST
    @Transactional
    public void place() {
        placed.fire(new OrderPlaced("1"));
    }

    @GET
    @Transactional
    public String calls() {
        em.createNativeQuery("CREATE TABLE IF NOT EXISTS invoice_call (line varchar(100))")
                .executeUpdate();
        return em.createNativeQuery("SELECT line FROM invoice_call ORDER BY line")
                .getResultList()
                .toString();
    }
}
