package org.eeoutbox.tests.releases;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** The consumer that the web adds. */
@ApplicationScoped
public class Audit {
    @Inject
    Effects effects;

    @Incoming("orders")
    @Idempotent("audit")
    public void placed(Orders.Placed event) {
        effects.add("audit", event.account(), event.number());
    }
}
