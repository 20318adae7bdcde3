package org.eeoutbox.console.incident;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** The same event on a local channel and through Kafka. */
public interface Order {

    String order();

    int quantity();

    @Outboxed(channel = "orders", aggregate = "order", type = "item.ordered")
    record Local(@AggregateId String order, int quantity) implements Order {}

    @Outboxed(channel = "web-orders-out", aggregate = "order", type = "web-item.ordered")
    record Remote(@AggregateId String order, int quantity) implements Order {}
}
