package org.eeoutbox.tests.multinode;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** A read model that a later release renames, without a change to its class or method. */
@ApplicationScoped
public class Totals {

    @Incoming("orders")
    @Idempotent("totals")
    public void on(Shop.Placed event) {
        Shop.effect("totals " + event.quantity());
    }
}
