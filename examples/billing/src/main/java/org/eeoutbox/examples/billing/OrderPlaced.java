package org.eeoutbox.examples.billing;

import java.math.BigDecimal;
import java.util.UUID;
import org.eeoutbox.ConsumedEvent;
import org.jspecify.annotations.NullMarked;

/** What billing needs to know of a new order. The services share no classes. */
@NullMarked
@ConsumedEvent(type = "order.placed")
public record OrderPlaced(String customer, UUID orderId, BigDecimal total) {}
