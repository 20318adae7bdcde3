package org.eeoutbox.tests.payara.watch;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** Two consumers of a local channel. */
@NullMarked
@ApplicationScoped
public class TwoConsumers {

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id) {}

    @Incoming("orders")
    @Idempotent("billing")
    public void bill(Placed event) {}

    @Incoming("orders")
    @Idempotent("shipping")
    public void ship(Placed event) {}
}
