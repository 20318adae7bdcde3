package org.eeoutbox.tests.tomee;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxException;
import org.eeoutbox.Outboxed;

/** Joins the quickstart's WAR. The outbox rejects the event of a refund that has no customer. */
@ApplicationScoped
@Path("refunds")
public class Refunds {

    @Outboxed(aggregate = "customer", type = "refund.granted", channel = "refunds")
    public record Granted(@AggregateId String customer, String refund) {}

    public record Requested(String customer, String refund) {}

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Requested> requested;

    @Inject
    Event<Granted> granted;

    @POST
    @Path("observed/{refund}")
    @Transactional
    public void request(@PathParam("refund") String refund, @QueryParam("customer") String customer) {
        note(refund, "requested");
        requested.fire(new Requested(customer, refund));
    }

    public void grant(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Requested request) {
        granted.fire(new Granted(request.customer(), request.refund()));
    }

    public void review(@Observes @Priority(Integer.MAX_VALUE) Granted event, BeanManager injected) {
        if (event.refund().equals("vetoed")) {
            throw new IllegalStateException("Vetoed by the review");
        }
    }

    @POST
    @Path("direct/{refund}")
    @Transactional
    public void grantOrDecline(@PathParam("refund") String refund, @QueryParam("customer") String customer) {
        try {
            granted.fire(new Granted(customer, refund));
        } catch (OutboxException | IllegalStateException e) {
            note(refund, "declined");
        }
    }

    @Incoming("refunds")
    @Idempotent("payments")
    public void pay(Granted event) {
        note(event.refund(), "paid");
    }

    private void note(String refund, String step) {
        em.createNativeQuery("INSERT INTO refund_step VALUES (?1, ?2)")
                .setParameter(1, refund)
                .setParameter(2, step)
                .executeUpdate();
    }
}
