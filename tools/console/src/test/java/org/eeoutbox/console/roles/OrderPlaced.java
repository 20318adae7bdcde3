package org.eeoutbox.console.roles;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(channel = "orders", aggregate = "order", type = "order.placed")
public record OrderPlaced(@AggregateId String id) {}
