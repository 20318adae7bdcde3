package org.eeoutbox.jms;

import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.spi.FailureClassifier.Trouble;

/** A message that awaits its ack or nack, and the nanosecond after which it is no longer sent. */
record JmsSend(Message<?> message, OutgoingEvent event, long deadline) {

    void ack() {
        message.ack();
    }

    void nack(Throwable failure) {
        message.nack(failure);
    }

    /** Nacks it if it is overdue, and returns whether it was. */
    boolean expire(long now) {
        boolean overdue = now - deadline > 0;
        if (overdue) {
            nack(new JmsFailure(
                    Trouble.CHANNEL,
                    "Not sent within 'send-timeout': the broker is unavailable or blocks producers.",
                    null));
        }
        return overdue;
    }
}
