package org.eeoutbox.examples.billing;

import java.util.UUID;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** An order will not be billed. The orders service compensates by cancelling it. */
@NullMarked
@Outboxed(aggregate = "customer", type = "invoice.declined", channel = "invoices")
public record InvoiceDeclined(@AggregateId String customer, UUID orderId, String reason) {}
