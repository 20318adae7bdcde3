package org.eeoutbox.tests.releases;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** What a release adds: an event type on the channel of {@link Orders}, and the mailer's method for it. */
@Path("returns")
@ApplicationScoped
public class Returns {

    @Outboxed(aggregate = "account", type = "returned", channel = "orders")
    public record Returned(@AggregateId String account, int number) {}

    @Inject
    Event<Returned> returned;

    @POST
    @Path("{account}/{number}")
    @Transactional
    public void fire(@PathParam("account") String account, @PathParam("number") int number) {
        returned.fire(new Returned(account, number));
    }

    @ApplicationScoped
    public static class Mails {
        @Inject
        Effects effects;

        @Incoming("orders")
        @Idempotent("mailer")
        public void returned(Returned event) {
            effects.add("mailer", event.account(), event.number());
        }
    }
}
