package org.eeoutbox.relay.engine;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.SendAbortedException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** How a send has ended. */
@NullMarked
public sealed interface SendResult {

    SendResult ACKED = new Acked();
    SendResult ABORTED = new Aborted();

    /** The broker has stored the event, or all its consumers are done with it. */
    record Acked() implements SendResult {}

    /** The send was given up, and nothing is blamed. If the row is still there, it is claimed again. */
    record Aborted() implements SendResult {}

    /** A broker's nack. The engine has to find out whether the event or the channel is at fault. */
    record Refused(Throwable cause) implements SendResult {}

    /**
     * Local consumers have failed. Unlike a broker, they have already decided what that means, so the engine stores their
     * decision. Only the application's own classifier can overrule it.
     *
     * @param receiver what has failed; it is stored in front of the error
     * @param retryAfter empty if the row is to be quarantined
     * @param consumer whose failure it is; empty if it is that of the event as a whole
     */
    record Decided(
            Kind kind, String receiver, Throwable cause, Optional<Duration> retryAfter, Optional<String> consumer)
            implements SendResult {

        public Decided(Kind kind, String receiver, Throwable cause, Optional<Duration> retryAfter) {
            this(kind, receiver, cause, retryAfter, Optional.empty());
        }

        // The kinds of error with which a failure that has used no attempt is stored.
        public static final String CIRCUIT_OPEN_ERROR = "circuit-open";
        public static final String FIRST_CALL_ERROR = "first-call-failed";

        /** What the failure means for the row. */
        public enum Kind {
            /** The failure uses one of the event's attempts. */
            ATTEMPT,
            /** The event is postponed without using an attempt, since nothing is wrong with it or its channel. */
            WAIT,
            /** The event is postponed without using an attempt, because its consumer's circuit breaker is open. */
            CIRCUIT_OPEN,
            /** A diverted event's first call has failed. The event is postponed without using an attempt. */
            FIRST_CALL,
            /** An outage has caused the failure. The event's row stays unchanged, and the channel backs off. */
            OUTAGE
        }

        /** Whether the row only waits, without using an attempt. */
        public boolean postpones() {
            return kind == Kind.WAIT || kind == Kind.CIRCUIT_OPEN || kind == Kind.FIRST_CALL;
        }

        /** Whose fault it is, given what the application's classifier has said. */
        public Trouble trouble(Trouble classified) {
            if (classified != Trouble.UNKNOWN) {
                return classified;
            }
            return kind == Kind.OUTAGE ? Trouble.CHANNEL : Trouble.EVENT;
        }

        /** Whether the receiver is a consumer's method, rather than the consumer or the channel. */
        public boolean namesMethod() {
            return consumer.filter(name -> !name.equals(receiver)).isPresent();
        }

        /** Returns a copy of this result whose retry delay is longer by {@code time}. */
        public Decided delayedBy(Duration time) {
            return new Decided(kind, receiver, cause, retryAfter.map(time::plus), consumer);
        }
    }

    /** The result of a broker's send, whose failure is null after an ack. */
    static SendResult of(@Nullable Throwable failure) {
        if (failure == null) {
            return ACKED;
        }
        Throwable cause =
                failure instanceof CompletionException ? requireNonNullElse(failure.getCause(), failure) : failure;
        return cause instanceof SendAbortedException ? ABORTED : new Refused(cause);
    }
}
