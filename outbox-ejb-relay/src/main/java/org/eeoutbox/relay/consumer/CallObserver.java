package org.eeoutbox.relay.consumer;

import org.jspecify.annotations.Nullable;

/** Surrounds the calls of consumers, on their threads. Thread-safe. */
@FunctionalInterface
public interface CallObserver {

    /** Observes nothing. */
    CallObserver NONE = call -> failure -> {};

    /** A call is about to begin. If this throws an exception, the call fails with that instead. */
    Ending started(Call call);

    /** Is told how one call has ended. */
    @FunctionalInterface
    interface Ending {

        /** The failure is null after a success. Its message may be logged, but not exported. */
        void ended(@Nullable Throwable failure);
    }
}
