package org.eeoutbox.relay.delivery.rules;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.relay.delivery.rules.Verdict.Failure;

/**
 * What follows from a verdict, for one consumer and one event.
 *
 * @param delay the time until the next call, if there is one
 * @param attempts how many the consumer has used, including this call if it counts
 * @param failure the reason; empty if nothing has failed
 */
public record Action(Type type, Duration delay, int attempts, Optional<Failure> failure) {

    /** The event's source decides whether a delay is kept in memory or in a row. */
    public enum Type {
        /** The consumer is done with the event. */
        ACK,
        /** Leave the event as it is, without an ack or a nack. Another node or an operator has taken it over. */
        RELEASE,
        /** Call again at once, on this thread. */
        REPEAT,
        /** Try again in a moment. Nothing has failed, so nothing is logged or stored. */
        POSTPONE,
        /** Call again after the failure's own delay, such as the one that the consumer has asked for. */
        WAIT,
        /** Call again when the store or the tenant is back. */
        SUSPEND,
        /** Use an attempt, and call again after the back-off. */
        RETRY,
        /** The same, although the attempts are used up: the event has nowhere else to go. */
        RETRY_FOR_EVER,
        /** Store a copy for this consumer, and then ack. */
        PARK,
        QUARANTINE,
        SKIP,
        NACK
    }

    public boolean is(Type other) {
        return type == other;
    }

    /** Whether the event is given up, so that this consumer gets no further call. */
    public boolean givesUp() {
        return type == Type.QUARANTINE || type == Type.SKIP || type == Type.NACK;
    }
}
