package enterprise.core;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "order", type = "order.changed", channel = "orders")
public record OrderEvent(@AggregateId String orderId, String change) {}
