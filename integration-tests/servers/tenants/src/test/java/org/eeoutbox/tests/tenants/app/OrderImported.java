package org.eeoutbox.tests.tenants.app;

import java.math.BigDecimal;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "order", type = "order.imported", channel = "imports")
public record OrderImported(@AggregateId long orderId, BigDecimal total) {}
