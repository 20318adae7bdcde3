package org.eeoutbox.console.mdb;

import jakarta.ejb.Stateless;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Stateless
@Path("orders")
public class Orders {

    @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
    public record OrderPlaced(@AggregateId String orderId, String currency) {}

    @Inject
    Event<OrderPlaced> placed;

    @POST
    public void place(@QueryParam("order") String order, @QueryParam("currency") String currency) {
        placed.fire(new OrderPlaced(order, currency));
    }
}
