package org.eeoutbox.examples.recipes;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** What the webhook publishes, and the receipts consume. */
@Outboxed(aggregate = "order", type = "payment.received", channel = "payments")
public record PaymentReceived(@AggregateId String orderId) {}
