package shop;

import java.math.BigDecimal;
import java.util.UUID;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
public record OrderPlaced(@AggregateId UUID orderId, BigDecimal total) {}
