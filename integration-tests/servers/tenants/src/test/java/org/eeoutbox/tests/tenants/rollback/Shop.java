package org.eeoutbox.tests.tenants.rollback;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.Outboxed;
import org.eeoutbox.examples.tenants.TenantContext;
import org.eeoutbox.spi.FailureClassifier;

/**
 * The application that is rolled back. It runs on release 3 too, and so must use nothing newer. A consumer writes the
 * event's note into the table {@code effect}, with the tenant as which it ran.
 */
@ApplicationScoped
public class Shop {

    /** Its channel parks failing events. */
    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id, String note) {}

    @Outboxed(aggregate = "order", type = "shipped", channel = "shipments")
    public record Shipped(@AggregateId String id, String note) {}

    @Outboxed(aggregate = "order", type = "overdue", channel = "deadlines", ordered = false)
    public record Overdue(
            @AggregateId String id,
            String note,
            @AvailableAt Duration delay) {}

    /** Its consumer updates a table with row-level security. */
    @Outboxed(aggregate = "account", type = "paid", channel = "payments", ordered = false)
    public record Paid(@AggregateId String id, String note, boolean consumerSetsTheVariable) {}

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Object> events;

    @Inject
    OutboxSchedule schedule;

    @Transactional
    public int act(String action, String id, String note) {
        if (action.equals("cancel")) {
            return schedule.cancel(Overdue.class, id).count();
        }
        events.fire(
                switch (action) {
                    case "place" -> new Placed(id, note);
                    case "ship" -> new Shipped(id, note);
                    case "schedule" -> new Overdue(id, note, Duration.ofDays(1));
                    case "pay" -> new Paid(id, note, false);
                    case "pay-and-set" -> new Paid(id, note, true);
                    default -> throw new IllegalArgumentException("There is no action " + action);
                });
        return 1;
    }

    @Incoming("orders")
    @Idempotent("billing")
    public void placed(Placed event, EventMetadata metadata) {
        takeEffect(event.note(), metadata);
    }

    @Incoming("shipments")
    @Idempotent("tracking")
    public void shipped(Shipped event, EventMetadata metadata) {
        takeEffect(event.note(), metadata);
    }

    @Incoming("deadlines")
    @Idempotent("dunning")
    public void overdue(Overdue event, EventMetadata metadata) {
        takeEffect(event.note(), metadata);
    }

    @Incoming("payments")
    @Idempotent("accounts")
    public void paid(Paid event, EventMetadata metadata) {
        if (event.consumerSetsTheVariable()) {
            setVariable(TenantContext.get().orElseThrow());
        }
        em.createNativeQuery("UPDATE account SET balance = balance + 1").executeUpdate();
        takeEffect(event.note(), metadata);
    }

    public void setVariable(String tenant) {
        em.createNativeQuery("SELECT set_config('app.tenant', ?1, true)")
                .setParameter(1, tenant)
                .getSingleResult();
    }

    /** Fails while the table {@code failure} lists the note. */
    private void takeEffect(String note, EventMetadata metadata) {
        em.createNativeQuery("INSERT INTO effect (note, tenant, release, subject) VALUES (?1, ?2, ?3, ?4)")
                .setParameter(1, note)
                .setParameter(2, TenantContext.get().orElse("nobody"))
                .setParameter(3, ConfigProvider.getConfig().getValue("release", Integer.class))
                .setParameter(4, metadata.aggregateId().orElseThrow())
                .executeUpdate();
        for (Object permanent : em.createNativeQuery("SELECT permanent FROM failure WHERE note = ?1")
                .setParameter(1, note)
                .getResultList()) {
            throw (Boolean) permanent ? new IllegalArgumentException(note) : new IllegalStateException(note);
        }
    }

    @ApplicationScoped
    public static class Failures implements FailureClassifier {
        @Override
        public Trouble classify(OutboxEvent event, Throwable cause) {
            return cause instanceof IllegalArgumentException ? Trouble.PERMANENT : Trouble.UNKNOWN;
        }
    }

    @WebServlet("/act")
    public static class Requests extends HttpServlet {
        private static final long serialVersionUID = 1;

        @Inject
        transient Shop shop;

        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
            TenantContext.set(Optional.of(request.getParameter("tenant")));
            try {
                response.getWriter()
                        .print(shop.act(
                                request.getParameter("action"),
                                request.getParameter("id"),
                                request.getParameter("note")));
            } finally {
                TenantContext.set(Optional.empty());
            }
        }
    }
}
