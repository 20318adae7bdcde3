package org.eeoutbox.relay.consumer;

import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.Envelope;

/**
 * One call of a consumer method.
 *
 * @param channel as {@code @Incoming} names it
 * @param consumer the name in {@code @Idempotent}, or else the simple name of the bean's class
 * @param method the names of the bean's class and the method
 */
public record Call(String channel, String consumer, String method, Envelope event, CallOutcome outcome) {

    /** The event's id, for messages. */
    public String eventId() {
        return idOf(event);
    }

    /** An event's id, for messages. */
    public static String idOf(Envelope event) {
        return event.metadata().attribute("id").orElse("without id");
    }
}
