package org.eeoutbox.tests.production.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** Cancels each order and its invoice after the order's second change. */
@ApplicationScoped
public class Cancellations {

    /** What a cancellation's effect stores in place of a version. */
    public static final int CANCELLED = -1;

    @Outboxed(aggregate = "order", type = "order.cancelled", channel = "orders")
    public record OrderCancelled(@AggregateId int order) {}

    @Outboxed(aggregate = "invoice", type = "invoice.cancelled", channel = "invoices")
    public record InvoiceCancelled(@AggregateId int order) {}

    @Inject
    Event<OrderCancelled> orders;

    @Inject
    Event<InvoiceCancelled> invoices;

    void cancel(@Observes TwoChannels.InvoiceChanged event) {
        if (event.version() == 2) {
            orders.fire(new OrderCancelled(event.order()));
            invoices.fire(new InvoiceCancelled(event.order()));
        }
    }
}
