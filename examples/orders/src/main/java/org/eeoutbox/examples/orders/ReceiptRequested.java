package org.eeoutbox.examples.orders;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** A customer wants a receipt by email. The channel has no connector, so the event is delivered locally. */
@NullMarked
@Outboxed(aggregate = "customer", type = "receipt.requested", channel = "receipts")
public record ReceiptRequested(@AggregateId String customer, String email) {}
