package org.eeoutbox.examples.orders;

import java.time.Instant;
import java.util.UUID;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** An order's deadline. It is fired with the order, and delivered locally when it is due, unless a payment cancels it. */
@NullMarked
@Outboxed(aggregate = "order", type = "payment.overdue", channel = "deadlines", ordered = false)
public record PaymentOverdue(
        @AggregateId UUID orderId, @AvailableAt Instant due) {}
