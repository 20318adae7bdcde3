package org.eeoutbox.tests.production.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;

/** Each change raises an order's version and fires an event, so the table says which events were committed. */
@ApplicationScoped
@Path("orders")
public class Orders {
    @PersistenceContext
    EntityManager em;

    @Inject
    Event<OrderChanged> changed;

    @POST
    @Transactional
    public void change(@QueryParam("count") int count) {
        for (int order = 1; order <= count; order++) {
            Number version = (Number) em.createNativeQuery(
                            "INSERT INTO orders VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET version = orders.version + 1 RETURNING version")
                    .setParameter(1, order)
                    .getSingleResult();
            changed.fire(new OrderChanged(order, version.intValue(), "note ".repeat(200)));
        }
    }
}
