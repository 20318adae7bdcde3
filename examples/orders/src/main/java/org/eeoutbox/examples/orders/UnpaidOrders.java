package org.eeoutbox.examples.orders;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.jspecify.annotations.NullMarked;

/** The saga's timeout: an order that is not paid by its deadline is cancelled. */
@NullMarked
@ApplicationScoped
public class UnpaidOrders {

    @Inject
    OrderService orders;

    @Incoming("deadlines")
    @Idempotent("unpaid-orders")
    public void cancel(PaymentOverdue event) {
        orders.cancel(event.orderId());
    }
}
