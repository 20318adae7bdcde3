package org.eeoutbox.tests.production.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** The guide's forwarding consumer. Its event has the internal one's type, as after leaving one's own topic. */
@ApplicationScoped
public class Export {

    @Outboxed(aggregate = "order", type = "order.changed", channel = "sales")
    public record Sale(@AggregateId int order, int version) {}

    @Inject
    Event<Sale> sales;

    @Incoming("orders")
    @Idempotent("export")
    public void on(OrderChanged event) {
        sales.fire(new Sale(event.order(), event.version()));
    }
}
