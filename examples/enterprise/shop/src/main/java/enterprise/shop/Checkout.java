package enterprise.shop;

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
public class Checkout {
    @Inject
    Orders orders;

    @Inject
    Event<OrderEvent> events;

    @POST
    public void place(@PathParam("id") String id) {
        orders.place(id);
    }

    /** For an unknown order, the EJB rolls the transaction back, and the event with it. */
    @POST
    @Path("pay")
    @Transactional
    public void pay(@PathParam("id") String id) {
        events.fire(new OrderEvent(id, "paid"));
        orders.requireExisting(id);
    }
}
