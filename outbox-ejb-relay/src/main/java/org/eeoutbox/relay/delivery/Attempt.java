package org.eeoutbox.relay.delivery;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;

/** The delivery of one event. Each run serves the consumers that have not yet processed it or had it parked. */
@FunctionalInterface
interface Attempt {

    /** How a run has ended. */
    sealed interface Result {}

    /** Every consumer has processed the event, or has it parked. */
    record Done() implements Result {}

    /**
     * The run has failed.
     *
     * @param failure the one to report
     * @param setbacks those of all consumers that have failed; empty if the failure is no consumer's
     */
    record Failed(Failure failure, List<Setback> setbacks) implements Result {

        Failed(Failure failure) {
            this(failure, List.of());
        }

        static Failed of(List<Setback> setbacks) {
            return new Failed(
                    Collections.min(setbacks, Comparator.comparing(Setback::kind))
                            .failure(),
                    setbacks);
        }
    }

    /** Nothing has failed, but a consumer's earlier events are about to be delivered. Run it again after this time. */
    record Waiting(long nanos) implements Result {}

    /** Passes each call through the observer. */
    Result run(CallObserver observer);

    /** The same without some consumers, which a later run can serve. The result says nothing about those. */
    default Result run(CallObserver observer, Set<String> leftOut) {
        return run(observer);
    }

    default Affinity affinity() {
        return Affinity.NONE;
    }

    /** Empty if the event cannot be part of a batch. */
    default Optional<Outstanding> outstanding() {
        return Optional.empty();
    }

    /** Fails a consumer's call that has not returned, and ends its run. Must not block. */
    default void timedOut(String consumer, Failure failure) {}

    /** Gives the event up, so that the order checks of the consumers that have failed do not wait for it. */
    default void skip() {}
}
