package org.eeoutbox.tests.servers.bank;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Publishes and consumes deposits by local delivery, and transfers through Kafka. */
@ApplicationScoped
@Path("payments")
public class Payments {
    @Outboxed(aggregate = "account", type = "account.deposited", channel = "deposits")
    public record Deposited(@AggregateId String account, int amount) {}

    @Outboxed(aggregate = "account", type = "account.transferred", channel = "transfers")
    public record Transferred(@AggregateId String account, int amount) {}

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Deposited> deposited;

    @Inject
    Event<Transferred> transferred;

    @GET
    public String ready() {
        return "ready";
    }

    /** Books all amounts in one transaction, which a negative amount rolls back. */
    @POST
    @Path("{channel}/{account}")
    @Transactional
    public void book(
            @PathParam("channel") String channel,
            @PathParam("account") String account,
            @QueryParam("amount") List<Integer> amounts) {
        for (int amount : amounts) {
            if (amount < 0) {
                throw new ClientErrorException(Response.Status.CONFLICT);
            }
            em.persist(Entry.of("request", account, amount));
            if (channel.equals("deposits")) {
                deposited.fire(new Deposited(account, amount));
            } else {
                transferred.fire(new Transferred(account, amount));
            }
            em.flush();
        }
    }

    @Incoming("deposits")
    @Idempotent("deposits")
    public void onDeposit(Deposited event) {
        em.persist(Entry.of("effect", event.account(), event.amount()));
    }

    @Incoming("transfers")
    @Idempotent("transfers")
    public void onTransfer(Transferred event) {
        em.persist(Entry.of("effect", event.account(), event.amount()));
    }
}
