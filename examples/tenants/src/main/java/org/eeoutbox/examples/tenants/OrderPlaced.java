package org.eeoutbox.examples.tenants;

import java.math.BigDecimal;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
public record OrderPlaced(@AggregateId long orderId, BigDecimal total) {}
