package org.eeoutbox.tests.existing;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import org.eeoutbox.tests.existing.events.OrderNumbers;
import org.eeoutbox.tests.existing.events.OrderPlaced;

/** A resource without a scope, and the only class that fires an event. */
@Path("orders")
public class OrderResource {
    @Inject
    private Event<OrderPlaced> placed;

    @Inject
    private OrderNumbers numbers;

    @Inject
    private Billing billing;

    @Context
    @SuppressWarnings("NullAway.Init")
    private UriInfo uri;

    @POST
    @Transactional
    public Response place(@QueryParam("cents") long cents, @QueryParam("iban") String iban) {
        String number = numbers.next();
        placed.fire(new OrderPlaced(number, cents, iban));
        return Response.created(uri.getAbsolutePathBuilder().path(number).build())
                .build();
    }

    @GET
    @Path("{number}")
    public Response invoice(@PathParam("number") String number) {
        Invoice invoice = billing.find(number);
        return Response.ok(invoice == null ? "not billed" : invoice.cents + " from " + invoice.iban, "text/plain")
                .build();
    }
}
