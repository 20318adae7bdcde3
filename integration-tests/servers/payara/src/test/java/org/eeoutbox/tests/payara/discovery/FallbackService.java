package org.eeoutbox.tests.payara.discovery;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.concurrent.CompletionStage;
import java.util.logging.Logger;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxException;
import org.eeoutbox.Outboxed;

/** Fires in a fallback, first directly and then as the error advises. */
@ApplicationScoped
public class FallbackService {

    private static final Logger LOG = Logger.getLogger("service");

    @Outboxed(aggregate = "payment", type = "due", channel = "dues")
    public record Due(@AggregateId String id) {}

    @Outboxed(aggregate = "payment", type = "declined", channel = "dues")
    public record Declined(@AggregateId String id, int notice) {}

    @ApplicationScoped
    public static class Announcements {
        @Inject
        Event<Object> events;

        @Transactional
        public void fire(Object event) {
            events.fire(event);
        }

        /** The second notice arrives only if the ack of the first has counted. */
        @Incoming("dues")
        public CompletionStage<Void> on(Message<Declined> message) {
            LOG.info("Received " + message.getPayload());
            return message.ack();
        }
    }

    @Inject
    Event<Declined> declined;

    @Inject
    Announcements announcements;

    void start(@Observes Startup startup) {
        announcements.fire(new Due("1"));
    }

    @Incoming("dues")
    @Idempotent("charging")
    @Fallback(fallbackMethod = "decline")
    public void charge(Due due) {
        throw new IllegalStateException("The card has expired.");
    }

    public void decline(Due due) {
        try {
            declined.fire(new Declined(due.id(), 0));
        } catch (OutboxException e) {
            announcements.fire(new Declined(due.id(), 1));
            announcements.fire(new Declined(due.id(), 2));
        }
    }
}
