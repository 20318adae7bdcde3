package org.eeoutbox.console.billing;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(channel = "orders-out", aggregate = "customer", type = "order.placed")
public record OrderPlaced(@AggregateId String customer, int cents) {}
