package org.eeoutbox.tests.serverdefaults.habits;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.core.Response;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Requests as an application with its own CDI and JPA habits handles them. */
@ApplicationScoped
@Path("desk")
public class Desk {

    @ApplicationPath("api")
    public static class Api extends Application {}

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Made {}

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Cancelled {}

    @Outboxed(aggregate = "ticket", type = "ticket", channel = "tickets")
    public record Changed(@AggregateId String id) {}

    @Outboxed(aggregate = "booking", type = "booking", channel = "tickets")
    public record Booking(@AggregateId String id) {}

    @Outboxed(aggregate = "reminder", type = "reminder", channel = "tickets")
    public record Reminder(
            @AggregateId String id, @AvailableAt Instant due) {}

    @ApplicationScoped
    @Idempotent("tickets")
    public static class Consumers {
        @PersistenceContext
        EntityManager em;

        @Incoming("tickets")
        public void changed(Changed event) {}

        @Incoming("tickets")
        public void charge(@Made Booking booking) {
            em.persist(new Ticket("charged " + booking.id()));
        }

        @Incoming("tickets")
        public void remind(Reminder reminder) {
            em.persist(new Ticket("reminded " + reminder.id()));
        }
    }

    @ApplicationScoped
    public static class Service {
        @PersistenceContext
        EntityManager em;

        @Inject
        Event<Changed> changed;

        void validate(@Observes @Priority(1) Changed event) {
            if (event.id().equals("invalid")) {
                throw new IllegalArgumentException("The ticket is invalid.");
            }
        }

        @Transactional
        public void open(String id) {
            em.persist(new Ticket(id));
            changed.fire(new Changed(id));
        }

        @Transactional
        public void change(String id, boolean forced) {
            if (forced) {
                em.find(Ticket.class, id, LockModeType.OPTIMISTIC_FORCE_INCREMENT);
            } else {
                em.find(Ticket.class, id).edits++;
            }
            changed.fire(new Changed(id));
        }

        /** Fires an event for each aggregate, and edits the ticket unless the lock increments its version. */
        @Transactional
        public void lockAndFire(String id, LockModeType lock, List<String> aggregates, Runnable meanwhile) {
            Ticket ticket = em.find(Ticket.class, id, lock);
            if (lock == LockModeType.NONE || lock == LockModeType.OPTIMISTIC) {
                ticket.edits++;
            }
            meanwhile.run();
            aggregates.forEach(aggregate -> changed.fire(new Changed(aggregate)));
        }

        /** Another transaction changes the ticket first. */
        @Transactional
        public void loseConflict(String id, LockModeType lock, Runnable other) {
            em.find(Ticket.class, id, lock).edits++;
            other.run();
            changed.fire(new Changed(id));
        }

        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void edit(String id) {
            em.find(Ticket.class, id).edits++;
        }
    }

    @Inject
    Service service;

    @Inject
    Event<Object> events;

    @Inject
    @Made
    Event<Booking> made;

    @POST
    @Path("open")
    public Response open(@QueryParam("id") String id) {
        try {
            service.open(id);
            return Response.ok().build();
        } catch (IllegalArgumentException invalid) {
            return Response.status(400).build();
        }
    }

    @POST
    @Path("open-and-catch")
    @Transactional
    public Response openAndCatch(@QueryParam("id") String id) {
        try {
            events.fire(new Changed(id));
            return Response.ok().build();
        } catch (IllegalArgumentException invalid) {
            return Response.status(400).build();
        }
    }

    @POST
    @Path("missing")
    @Transactional
    public void missing() {
        throw new NotFoundException();
    }

    /** Returns "ok", or the failure with its causes. */
    @POST
    @Path("change")
    public String change(@QueryParam("id") String id, @QueryParam("forced") boolean forced) {
        return outcome(() -> service.change(id, forced));
    }

    @POST
    @Path("conflict")
    public String conflict(@QueryParam("id") String id, @QueryParam("lock") LockModeType lock) {
        return outcome(() -> service.loseConflict(id, lock, () -> service.edit(id)));
    }

    /** With {@code conflict}, another transaction changes the ticket before this one commits. */
    @POST
    @Path("lock")
    public String lock(
            @QueryParam("id") String id,
            @QueryParam("lock") LockModeType lock,
            @QueryParam("aggregate") List<String> aggregates,
            @QueryParam("conflict") boolean conflict) {
        return outcome(() -> service.lockAndFire(id, lock, aggregates, () -> {
            if (conflict) {
                service.edit(id);
            }
        }));
    }

    private static String outcome(Runnable request) {
        try {
            request.run();
            return "ok";
        } catch (Exception failure) {
            StringBuilder causes = new StringBuilder();
            for (Throwable each = failure; each != null; each = each.getCause()) {
                causes.append(each).append('\n');
            }
            return causes.toString();
        }
    }

    @POST
    @Path("book")
    @Transactional
    public void book(@QueryParam("id") String id, @QueryParam("cancelled") boolean cancelled) {
        (cancelled ? events.select(Booking.class, new AnnotationLiteral<Cancelled>() {}) : made).fire(new Booking(id));
    }

    @POST
    @Path("remind")
    @Transactional
    public void remind(@QueryParam("id") String id, @QueryParam("due") long due) {
        events.fire(new Reminder(id, Instant.ofEpochMilli(due)));
    }

    @POST
    @Path("time")
    public String time() {
        return Long.toString(System.currentTimeMillis());
    }

    @POST
    @Path("audit")
    @Transactional
    public void audit(@QueryParam("count") int count) {
        for (int i = 0; i < count; i++) {
            String id = "audit-" + i;
            List.of(
                            new Audits.One(id),
                            new Audits.Two(id),
                            new Audits.Three(id),
                            new Audits.Four(id),
                            new Audits.Five(id))
                    .forEach(events::fire);
        }
    }
}
