package org.eeoutbox.console.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.util.List;

@ApplicationScoped
@Path("payments/{order}")
public class Payments {
    @Inject
    Event<PaymentReceived> events;

    @Inject
    Ledger ledger;

    @POST
    @Transactional
    public void pay(@PathParam("order") String order, @QueryParam("cents") List<Integer> amounts) {
        amounts.forEach(cents -> events.fire(new PaymentReceived(order, cents)));
    }

    @GET
    public String booked(@PathParam("order") String order) {
        return ledger.booked(order).toString();
    }
}
