package org.eeoutbox.console.shop;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(channel = "payments", aggregate = "order", type = "payment.received")
public record PaymentReceived(@AggregateId String order, int cents) {}
