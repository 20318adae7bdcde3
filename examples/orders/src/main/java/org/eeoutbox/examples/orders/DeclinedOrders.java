package org.eeoutbox.examples.orders;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.jspecify.annotations.NullMarked;

/** The compensating step of the saga: an order that billing declines is cancelled. */
@NullMarked
@ApplicationScoped
public class DeclinedOrders {

    @Inject
    OrderService orders;

    @Incoming("invoices")
    @Idempotent("declined-orders")
    public void cancel(InvoiceDeclined event) {
        orders.cancel(event.orderId());
    }
}
