package org.eeoutbox.tests.releases;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** The web's consumer. */
@ApplicationScoped
public class Mailer {
    @Inject
    Effects effects;

    @Incoming("orders")
    @Idempotent("mailer")
    public void placed(Orders.Placed event) {
        effects.add("mailer", event.account(), event.number());
    }
}
