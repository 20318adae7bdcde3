package org.eeoutbox.tests.releases;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** The part that all WARs of {@link ApplicationReleases} have. It also runs on the jars of the last release. */
@Path("orders")
@ApplicationScoped
public class Orders {

    @Outboxed(aggregate = "account", type = "placed", channel = "orders")
    public record Placed(@AggregateId String account, int number) {}

    @Inject
    Event<Placed> placed;

    @POST
    @Path("{account}/{number}")
    @Transactional
    public void fire(@PathParam("account") String account, @PathParam("number") int number) {
        placed.fire(new Placed(account, number));
    }
}
