package org.eeoutbox.tests.production.app;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "order", type = "order.changed", channel = "orders")
public record OrderChanged(@AggregateId int order, int version, String note) {}
