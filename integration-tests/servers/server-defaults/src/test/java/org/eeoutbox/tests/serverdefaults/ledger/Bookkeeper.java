package org.eeoutbox.tests.serverdefaults.ledger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** A slow consumer that loses its effect if its EJB has stopped. Each call fires the next event, so the load never ends. */
@NullMarked
@ApplicationScoped
public class Bookkeeper {
    public static final String FAILED = "The ledger has failed";

    @Outboxed(aggregate = "account", type = "account.charged", channel = "charges")
    public record Charged(@AggregateId String account, int round) {}

    @Inject
    Event<Charged> events;

    @Inject
    Ledger ledger;

    @Incoming("charges")
    @Idempotent("bookkeeper")
    public void on(Charged event) throws InterruptedException {
        events.fire(new Charged(event.account(), event.round() + 1));
        Thread.sleep(300);
        try {
            ledger.book(event.account());
        } catch (RuntimeException e) {
            System.out.println(FAILED + ": " + e);
        }
    }
}
