package org.eeoutbox.relay.delivery;

import java.util.Optional;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;

/** The delivery of one event. Each run serves the consumers that have not yet processed it or had it parked. */
@FunctionalInterface
interface Attempt {

    /** How a run has ended. */
    sealed interface Result {}

    /** Every consumer has processed the event, or has it parked. */
    record Done() implements Result {}

    /** The first failure of the run. */
    record Failed(Failure failure) implements Result {}

    /** Nothing has failed, but a consumer's earlier events are about to be delivered. Run it again after this time. */
    record Waiting(long nanos) implements Result {}

    static Result result(Optional<Failure> failure) {
        return failure.<Result>map(Failed::new).orElseGet(Done::new);
    }

    /** Passes each call through the observer. */
    Result run(CallObserver observer);

    /** Fails a consumer's call that has not returned, and ends its run. Must not block. */
    default void timedOut(String consumer, Failure failure) {}

    /** Gives the event up, so that the order checks of the consumers that have failed do not wait for it. */
    default void skip() {}
}
