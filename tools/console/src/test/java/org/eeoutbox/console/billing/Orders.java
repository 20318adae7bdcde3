package org.eeoutbox.console.billing;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.util.List;

@ApplicationScoped
@Path("orders")
public class Orders {
    @Inject
    Event<OrderPlaced> events;

    @GET
    public String ready() {
        return "ready";
    }

    @POST
    @Transactional
    public void place(@QueryParam("customer") String customer, @QueryParam("cents") List<Integer> amounts) {
        amounts.forEach(cents -> events.fire(new OrderPlaced(customer, cents)));
    }

    @DELETE
    public void endTheHang() {
        Billing.HANG.countDown();
    }
}
