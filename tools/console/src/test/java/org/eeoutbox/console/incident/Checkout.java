package org.eeoutbox.console.incident;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;

@ApplicationScoped
@Path("checkout")
public class Checkout {
    @Inject
    Event<Order.Local> local;

    @Inject
    Event<Order.Remote> remote;

    @GET
    public String ready() {
        return "ready";
    }

    @POST
    @Transactional
    public void order(
            @QueryParam("order") String order, @QueryParam("quantity") int quantity, @QueryParam("web") boolean web) {
        if (web) {
            remote.fire(new Order.Remote(order, quantity));
        } else {
            local.fire(new Order.Local(order, quantity));
        }
    }
}
