package org.eeoutbox.tests.consumer;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.jspecify.annotations.NullMarked;

/** Commits events. */
@NullMarked
@Dependent
@Transactional
public class Publishing {

    private final Event<Object> events;
    private final Outbox outbox;

    @Inject
    Publishing(Event<Object> events, Outbox outbox) {
        this.events = events;
        this.outbox = outbox;
    }

    /** Fires events and appends messages, in one transaction. */
    public void publish(Object... all) {
        for (Object each : all) {
            if (each instanceof OutboxMessage message) {
                outbox.append(message);
            } else {
                events.fire(each);
            }
        }
    }
}
