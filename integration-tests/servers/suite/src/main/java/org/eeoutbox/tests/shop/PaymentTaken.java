package org.eeoutbox.tests.shop;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;

/** An event that only some may read. */
@Outboxed(aggregate = "payment", type = "payment.taken", channel = "orders")
public record PaymentTaken(
        @AggregateId String payment, @Sensitive String iban) {}
