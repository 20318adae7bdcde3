package org.eeoutbox.examples.orders;

import java.util.UUID;
import org.eeoutbox.ConsumedEvent;
import org.jspecify.annotations.NullMarked;

/** The billing service will not bill an order. */
@NullMarked
@ConsumedEvent(type = "invoice.declined")
public record InvoiceDeclined(UUID orderId) {}
