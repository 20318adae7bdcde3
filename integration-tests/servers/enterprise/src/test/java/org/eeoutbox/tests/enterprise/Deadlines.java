package org.eeoutbox.tests.enterprise;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxSchedule;

/** A consumer in the EJB jar that cancels the aggregate's other deadlines. */
@ApplicationScoped
public class Deadlines {
    @Inject
    OutboxSchedule schedule;

    @Incoming("deadlines")
    @Idempotent("deadlines")
    public void on(Deadline event) {
        schedule.cancel(Deadline.class, event.id());
    }
}
