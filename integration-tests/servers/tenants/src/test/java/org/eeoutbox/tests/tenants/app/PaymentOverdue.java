package org.eeoutbox.tests.tenants.app;

import java.math.BigDecimal;
import java.time.Duration;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "order", type = "payment.overdue", channel = "orders", ordered = false)
public record PaymentOverdue(
        @AggregateId long orderId,
        BigDecimal total,
        @AvailableAt Duration after) {}
