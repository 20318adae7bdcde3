package shop;

import java.util.UUID;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "order", type = "order.cancelled", channel = "orders")
public record OrderCancelled(@AggregateId UUID orderId, String reason) {}
