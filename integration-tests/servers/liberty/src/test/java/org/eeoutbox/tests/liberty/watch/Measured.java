package org.eeoutbox.tests.liberty.watch;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Application;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;

/** Appends events, and consumes them in calls of a known duration. The first event fails, and once more after it is parked. */
@ApplicationScoped
@Path("events")
public class Measured {

    static final int CALL_MILLIS = 30;

    @ApplicationPath("api")
    public static class Api extends Application {}

    private final AtomicInteger callsOfFirst = new AtomicInteger();

    @Inject
    Outbox outbox;

    @GET
    @Path("{id}")
    @Transactional
    public String append(@PathParam("id") String id) {
        outbox.append(OutboxMessage.about("measure", id)
                .type("measured")
                .channel("measured")
                .json("{}")
                .build());
        return "appended";
    }

    @Incoming("measured")
    @Idempotent("measured")
    public void consume(@ConsumedEvent(type = "measured") String event, EventMetadata metadata)
            throws InterruptedException {
        Thread.sleep(CALL_MILLIS);
        if (metadata.aggregateId().orElseThrow().equals("0") && callsOfFirst.incrementAndGet() <= 2) {
            throw new IllegalStateException("The first event fails");
        }
    }
}
