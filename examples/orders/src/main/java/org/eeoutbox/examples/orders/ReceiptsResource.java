package org.eeoutbox.examples.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Receipts over HTTP. Addresses are deliberately not validated here. */
@NullMarked
@RequestScoped
@Path("receipts/{customer}")
public class ReceiptsResource {

    @Inject
    Event<ReceiptRequested> requested;

    @Inject
    Receipts receipts;

    @POST
    @Transactional
    public void request(@PathParam("customer") String customer, @QueryParam("to") List<String> emails) {
        emails.forEach(email -> requested.fire(new ReceiptRequested(customer, email)));
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    public List<String> sent(@PathParam("customer") String customer) {
        return receipts.sentFor(customer);
    }
}
