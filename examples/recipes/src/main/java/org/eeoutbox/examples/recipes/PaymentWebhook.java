package org.eeoutbox.examples.recipes;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import org.eeoutbox.Inbox;

/** Takes the notifications of a payment provider, which repeats one until it gets a response. */
@ApplicationScoped
public class PaymentWebhook {

    @Inject
    Inbox inbox;

    @Inject
    Event<PaymentReceived> received;

    /** Returns false for a notification that has come before. */
    public boolean notify(String notificationId, String orderId) {
        Inbox.Outcome outcome = inbox.process(notificationId, "payment-webhook", () -> {
            // Change your entities here: they, the event and the id commit together.
            received.fire(new PaymentReceived(orderId));
        });
        return outcome == Inbox.Outcome.PROCESSED;
    }
}
