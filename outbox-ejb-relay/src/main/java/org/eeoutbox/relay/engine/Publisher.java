package org.eeoutbox.relay.engine;

import java.util.concurrent.CompletionStage;
import org.eeoutbox.OutboxEvent;

/** Hands events to a broker. Called by several threads, never inside a transaction. */
@FunctionalInterface
public interface Publisher {

    /**
     * Begins to send one event. An exception counts as a failed stage.
     *
     * @param event what to send
     * @return completes when the broker has confirmed the event, exceptionally when it has not taken it; on any thread,
     *     the caller's included
     */
    CompletionStage<Void> publish(OutboxEvent event);

    /** Like {@link #publish}, for an intended duplicate that the broker must not drop. */
    default CompletionStage<Void> replay(OutboxEvent event) {
        return publish(event);
    }

    /** Lets the publisher inspect its clients. Called with each {@link Relay#heartbeat}, by one thread at a time. */
    default void heartbeat() {}

    /**
     * Whether the application itself processes a channel's events. A claim then has one send in flight, so that no queue
     * of sends outlives the shard's lock.
     *
     * @param channel one of the relay's
     * @return the same at every call
     */
    default boolean isLocal(String channel) {
        return false;
    }

    /**
     * Polled while a send on a local channel is slow. Must not block.
     *
     * @param channel a local one
     * @return {@code true} to end the claim, because the consumer may be waiting for its database connection
     */
    default boolean needsConnection(String channel) {
        return false;
    }
}
