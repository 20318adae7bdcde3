package org.eeoutbox.relay.delivery.rules;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.relay.engine.SendResult.Decided;

/**
 * What follows from a verdict for one consumer of an event, or from all their actions for the event.
 *
 * @param delay the time until the next call, if there is one
 * @param attempts how many the consumer has used, including this call if it counts
 * @param failure the reason; empty if nothing has failed
 * @param consumer whose action it is; empty for the event as a whole
 */
public record NextAction(
        Type type, Duration delay, int attempts, Optional<Failure> failure, Optional<String> consumer) {

    /** For an event with which all consumers are done. */
    public static final NextAction DELIVERED = new NextAction(Type.ACK, Duration.ZERO, 0, Optional.empty());

    /** For an event that was taken from this thread. */
    public static final NextAction RELEASED = new NextAction(Type.RELEASE, Duration.ZERO, 0, Optional.empty());

    /** What to do with the event. A broker's message spends any delay in memory, while a row stores the delay after a failure. */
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
        WAIT_FOR_STORE,
        /** Use an attempt, and call again after the back-off. */
        RETRY,
        /** Call again after the back-off although the attempts are used up, since the event cannot be parked, skipped or nacked. */
        RETRY_FOR_EVER,
        /** Store a copy for this consumer, and then ack. */
        PARK,
        QUARANTINE,
        SKIP,
        NACK
    }

    public NextAction(Type type, Duration delay, int attempts, Optional<Failure> failure) {
        this(type, delay, attempts, failure, Optional.empty());
    }

    NextAction with(Type other, Duration otherDelay) {
        return new NextAction(other, otherDelay, attempts, failure, consumer);
    }

    /** Returns this action, attributed to the consumer {@code name}. */
    public NextAction of(String name) {
        return new NextAction(type, delay, attempts, failure, Optional.of(name));
    }

    /** What the relay stores for a row. A postponement is carried out in memory instead. */
    public SendResult toResult() {
        if (type == Type.ACK || type == Type.RELEASE) {
            return type == Type.ACK ? SendResult.ACKED : SendResult.ABORTED;
        }
        Failure reason = failure.orElseThrow();
        Decided.Kind kind =
                switch (type) {
                    case WAIT_FOR_STORE -> Decided.Kind.OUTAGE;
                    case WAIT ->
                        switch (reason.kind()) {
                            case CIRCUIT_OPEN -> Decided.Kind.CIRCUIT_OPEN;
                            case FIRST_CALL -> Decided.Kind.FIRST_CALL;
                            default -> Decided.Kind.WAIT;
                        };
                    default -> Decided.Kind.ATTEMPT;
                };
        return new Decided(
                kind, reason.where(), reason.cause(), givesUp() ? Optional.empty() : Optional.of(delay), consumer);
    }

    public boolean is(Type other) {
        return type == other;
    }

    /** Whether the event is quarantined, skipped or nacked, so that this consumer gets no further call. */
    public boolean givesUp() {
        return type == Type.QUARANTINE || type == Type.SKIP || type == Type.NACK;
    }
}
