package org.eeoutbox.jms;

import jakarta.jms.InvalidDestinationException;

/** Refuses a queue that is not durable. Its events wait as for a missing queue, and the status shows this class's name. */
final class QueueNotDurableException extends InvalidDestinationException {

    private static final long serialVersionUID = 1;

    QueueNotDurableException() {
        super("The queue is not durable, so the broker's next restart would lose its events. They wait in the outbox."
                + " Let the queue drain, and create it again as a durable one. In a *-jms.xml, add"
                + " <durable>true</durable> and restart the server, since a redeployment keeps the queue.");
    }
}
