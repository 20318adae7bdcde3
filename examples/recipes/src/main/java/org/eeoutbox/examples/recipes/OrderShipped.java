package org.eeoutbox.examples.recipes;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "order", type = "order.shipped", channel = "shipments")
public record OrderShipped(@AggregateId String orderId) {}
