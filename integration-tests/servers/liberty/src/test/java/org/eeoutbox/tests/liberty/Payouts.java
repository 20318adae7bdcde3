package org.eeoutbox.tests.liberty;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;

/** Fires one event at startup. Its consumer fails once, with the sensitive value in the exception's message. */
@ApplicationScoped
public class Payouts {
    static final String IBAN = "DE02-not-for-the-log";
    static final String DONE = "The payout has been retried.";

    @Outboxed(aggregate = "payout", type = "payout.requested", channel = "payouts")
    public record Requested(@AggregateId UUID id, @Sensitive String iban) {}

    private final AtomicBoolean failed = new AtomicBoolean();

    @Inject
    Event<Requested> events;

    @Inject
    UserTransaction transaction;

    void request(@Observes Startup start) throws Exception {
        transaction.begin();
        events.fire(new Requested(UUID.randomUUID(), IBAN));
        transaction.commit();
    }

    @Incoming("payouts")
    @Idempotent("bank")
    public void pay(Requested event) {
        if (!failed.getAndSet(true)) {
            throw new IllegalStateException("The bank has rejected " + event.iban());
        }
        Logger.getLogger(Payouts.class.getName()).info(DONE);
    }
}
