package org.eeoutbox.examples.recipes;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "order", type = "order.confirmed", channel = "confirmations")
public record OrderConfirmed(@AggregateId String orderId) {}
