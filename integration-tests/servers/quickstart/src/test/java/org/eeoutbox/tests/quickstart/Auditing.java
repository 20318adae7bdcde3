package org.eeoutbox.tests.quickstart;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import shop.OrderPlaced;

/** A typed consumer without the inbox, for {@link MissingRelayIT}. */
@ApplicationScoped
public class Auditing {
    @Incoming("orders")
    public void on(OrderPlaced event) {}
}
