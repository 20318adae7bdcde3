package org.eeoutbox.examples.billing;

import java.util.UUID;
import org.eeoutbox.ConsumedEvent;
import org.jspecify.annotations.NullMarked;

/** What billing needs to know of a cancelled order. */
@NullMarked
@ConsumedEvent(type = "order.cancelled")
public record OrderCancelled(UUID orderId) {}
