package org.eeoutbox.bench.app;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.bench.kit.Order;

/** Equal events, of which the outbox orders one kind and not the other. */
final class Facts {

    private Facts() {}

    /** Ordered within its aggregate. */
    @Outboxed(aggregate = "order", type = "order.changed")
    public record Ordered(@AggregateId String orderId, int change, Order order) {}

    /** In no order. */
    @Outboxed(aggregate = "order", type = "order.viewed", ordered = false)
    public record Unordered(@AggregateId String orderId, int change, Order order) {}
}
