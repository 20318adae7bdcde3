package org.eeoutbox.tests.servers.bank;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.jpa.EventRow;

/** An event that is read with JPQL while its channel is paused. */
@ApplicationScoped
@Path("audits")
public class Audits {
    @Outboxed(aggregate = "audit", type = "audit.opened", channel = "audits")
    public record Opened(@AggregateId String name) {}

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Opened> opened;

    @POST
    @Transactional
    public void open() {
        opened.fire(new Opened("yearly"));
    }

    /** The event's type, sequence, payload and time, one per line. */
    @GET
    @Produces("text/plain")
    public String pending() {

        UUID id = em.createQuery("SELECT e FROM OutboxEventRow e WHERE e.channel = 'audits'", EventRow.class)
                .getSingleResult()
                .getId();
        EventRow row = em.createQuery("SELECT e FROM OutboxEventRow e WHERE e.id = :id", EventRow.class)
                .setParameter("id", id)
                .getSingleResult();
        return String.join(
                "\n",
                row.getType(),
                String.valueOf(row.getSequence()),
                new String(row.getPayload(), StandardCharsets.UTF_8),
                row.getOccurredAt().toInstant().toString());
    }

    @Incoming("audits")
    public void on(Opened event) {}
}
