package enterprise.office;

import enterprise.core.OrderEvent;
import enterprise.core.Orders;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;

@ApplicationScoped
@Path("orders/{id}")
public class Dispatch {
    @Inject
    Orders orders;

    @Inject
    Event<OrderEvent> events;

    /** For an unknown order, the EJB rolls the transaction back, and the event with it. */
    @POST
    @Path("ship")
    @Transactional
    public void ship(@PathParam("id") String id) {
        events.fire(new OrderEvent(id, "shipped"));
        orders.requireExisting(id);
    }
}
