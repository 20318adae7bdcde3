package org.eeoutbox.examples.recipes;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.util.UUID;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@ApplicationScoped
@Path("refunds")
public class Refunds {

    public record NewRefund(long orderId, long cents) {}

    @Outboxed(aggregate = "order", type = "refund.requested", channel = "refunds")
    public record RefundRequested(
            UUID refundId, @AggregateId long orderId, long cents) {}

    @Inject
    IdempotentRequests requests;

    @Inject
    Event<RefundRequested> requested;

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    public String request(@Context SecurityContext security, @HeaderParam("Idempotency-Key") String key, String json) {
        NewRefund body = IdempotentRequests.parse(json, NewRefund.class);
        if (body.orderId() <= 0 || body.cents() <= 0) {
            throw IdempotentRequests.error(400, "Send a positive orderId and a positive number of cents.");
        }
        return requests.once(security.getUserPrincipal(), key, "POST refunds", json, () -> {
            // Change your entities here: they, the event, the key and the response commit together.
            RefundRequested refund = new RefundRequested(UUID.randomUUID(), body.orderId(), body.cents());
            requested.fire(refund);
            return refund;
        });
    }
}
