package org.eeoutbox.relay.delivery.rules;

import java.time.Duration;
import java.util.Optional;

/** The outcome of offering an event to one consumer. Only {@link Rules} decides what follows from a verdict. */
public sealed interface CallVerdict {

    CallVerdict DONE = new Done();
    CallVerdict ABANDONED = new Abandoned();

    /** The failure that a verdict contains, including a conflict or lost connection after which the call is repeated. */
    static Optional<Failure> failureOf(CallVerdict verdict) {
        return switch (verdict) {
            case Failure failure -> Optional.of(failure);
            case Conflict(Failure otherwise) -> Optional.of(otherwise);
            case LostConnection(Failure otherwise) -> Optional.of(otherwise);
            case Done _, Abandoned _, NotCalled _ -> Optional.empty();
        };
    }

    /** The consumer has processed the event, has a parked copy of it, or does not need it. */
    record Done() implements CallVerdict {}

    /** The event is no longer this thread's: an operator, a rebalance, a stop or the watchdog has taken it. */
    record Abandoned() implements CallVerdict {}

    /** The consumer was not called, and nothing has failed. */
    enum NotCalled implements CallVerdict {
        /** The aggregate has a few parked events, which the relay is delivering right now. */
        QUEUE_DRAINS,
        /** The aggregate has parked events that will not be delivered soon. */
        QUEUE_IS_BLOCKED,
        /** An operator has paused this consumer, or another consumer of a channel that does not park. */
        PAUSED,
        /** An earlier call with the event, in an aborted batch or before it was parked, has not returned or timed out yet. */
        STILL_CALLED,
        /** The store of the event's tenant has only now become known, and the scheduler may be holding its events back. */
        STORE_FOUND,
        /** The consumer hangs, is slow or has an open circuit breaker, so its new events are parked. */
        DIVERTED,
        /**
         * The call is tried again shortly. It is a retry that gives way to first calls, a last attempt while the circuit breaker
         * may be about to open, or a call suspected of a crash that cannot run alone yet.
         */
        HELD_BACK,
        /** The consumer cannot accept another call yet. The scheduler runs the job again as soon as it can. */
        DEFERRED
    }

    /** The call has lost a deadlock, which a batch may have caused. If that keeps happening, it is an ordinary failure. */
    record Conflict(Failure otherwise) implements CallVerdict {}

    /** The call has lost a connection, yet our database responds. Either that has just come back, or another one is down. */
    record LostConnection(Failure otherwise) implements CallVerdict {}

    /**
     * The call has failed.
     *
     * @param where the method that has failed, or else the consumer or the channel
     * @param delay the wait that the consumer has asked for, or that for an unavailable tenant or an open circuit breaker; zero for the other kinds
     */
    record Failure(Kind kind, String where, Throwable cause, Duration delay) implements CallVerdict {

        public Failure(Kind kind, String where, Throwable cause) {
            this(kind, where, cause, Duration.ZERO);
        }
    }

    /** If several consumers of one event fail, operators see the failure whose kind comes first here. */
    enum Kind {
        /** Our database or the schema registry is unavailable, a disk is full, or the application is stopping. */
        OUTAGE,
        /** The event's store works, but its tenant's login or the application's catalogue of tenants does not. */
        TENANT_UNAVAILABLE,
        /** The consumer says that no retry can succeed. */
        PERMANENT,
        /** Any other exception, a nack or a timeout. */
        FAILED,
        /** An ordinary failure while the consumer's circuit breaker is open, or a call that the breaker has prevented. */
        CIRCUIT_OPEN,
        /** A diverted event's first call has failed. It uses no attempt. */
        FIRST_CALL,
        /** The event's tenant is missing or unknown, or cannot be entered. */
        NO_TENANT,
        /** The consumer has asked to be called later. */
        WAIT
    }
}
