package org.eeoutbox.tests.enterprise;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** A consumer in a WAR. */
@ApplicationScoped
public class Dashboard {
    @Inject
    Auditor auditor;

    @Incoming("openings")
    @Idempotent("dashboard")
    public void on(Opened event) {
        auditor.record(event.id(), "dashboard");
    }
}
