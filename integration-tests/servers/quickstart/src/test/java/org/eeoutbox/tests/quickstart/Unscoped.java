package org.eeoutbox.tests.quickstart;

import org.eclipse.microprofile.reactive.messaging.Incoming;
import shop.OrderPlaced;

/** A consumer whose author forgot its scope, for {@link StartMessagesIT}. */
public class Unscoped {
    @Incoming("orders")
    public void on(OrderPlaced event) {}
}
