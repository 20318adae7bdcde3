package org.eeoutbox.relay.consumer;

import org.eeoutbox.internal.consumer.Envelope;
import org.jspecify.annotations.Nullable;

/**
 * Observes the calls of consumers on their threads, for example for metrics. An observer cannot change a call's
 * outcome. Thread-safe.
 */
@FunctionalInterface
public interface CallObserver {

    /** Called just before a consumer's call. Returns the callback for the end of that call. */
    Ending started(Call call);

    /** Called when an event or a parked copy of a retired tenant has been dropped without a call. */
    default void dropped(String channel) {}

    /** Called when all of this node's consumers are done with a broker's message, even if none accepts its type. */
    default void consumed(ConsumerChannel channel, Envelope event) {}

    /** Called when a consumer's work on an event has committed, or when it has passed over a type that it does not take. */
    default void processed(TypedConsumer consumer, Envelope event) {}

    /**
     * Called when a consumer has failed on an event, before the event is parked, retried or quarantined. Unlike {@link
     * Ending}, this includes timeouts, and leaves out calls that are repeated at once, as after a deadlock or in a batch.
     */
    default void failed(TypedConsumer consumer, Envelope event, Throwable cause) {}

    /** The callback for the end of one consumer call. */
    @FunctionalInterface
    interface Ending {

        /**
         * Called when the consumer's call has ended.
         *
         * @param failure null after a success; its message may be logged, but not exported
         */
        void ended(@Nullable Throwable failure);
    }
}
