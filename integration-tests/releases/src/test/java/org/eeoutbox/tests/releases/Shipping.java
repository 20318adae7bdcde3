package org.eeoutbox.tests.releases;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** The worker's consumer. It has no inbox that could hide a repeated delivery. */
@ApplicationScoped
public class Shipping {
    @Inject
    Effects effects;

    @Incoming("orders")
    @Transactional
    public void placed(Orders.Placed event) {
        effects.add("shipping", event.account(), event.number());
    }
}
