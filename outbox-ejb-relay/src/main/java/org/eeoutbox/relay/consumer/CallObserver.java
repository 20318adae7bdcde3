package org.eeoutbox.relay.consumer;

import org.eeoutbox.internal.consumer.Envelope;
import org.jspecify.annotations.Nullable;

/** Measures the calls of consumers, on their threads. It has no say in their outcome. Thread-safe. */
@FunctionalInterface
public interface CallObserver {

    /** A call is about to begin. */
    Ending started(Call call);

    /** An event or a parked copy of a retired tenant has been dropped without a call. */
    default void dropped(String channel) {}

    /** All of this node's consumers are done with a broker's message, whether or not any of them takes it. */
    default void consumed(ConsumerChannel channel, Envelope event) {}

    /** Is told how one call has ended. */
    @FunctionalInterface
    interface Ending {

        /** The failure is null after a success. Its message may be logged, but not exported. */
        void ended(@Nullable Throwable failure);
    }
}
