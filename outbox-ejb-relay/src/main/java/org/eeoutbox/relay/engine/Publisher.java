package org.eeoutbox.relay.engine;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.OutboxStore.ServedConsumer;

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

    /** Whether {@link #publishAll} works on a channel; the same at every call. */
    default boolean pipelines(String channel) {
        return false;
    }

    /**
     * Begins to send several events of one shard. The broker must store an ordered event only after all earlier ones of its
     * aggregate in this list. An event that is given up because of another fails with {@link
     * org.eeoutbox.spi.broker.SendAbortedException}.
     *
     * @param events not empty, and no replays
     * @return a stage for each event, as from {@link #publish}; they may complete in any order
     */
    default List<CompletionStage<Void>> publishAll(List<OutboxEvent> events) {
        throw new UnsupportedOperationException("This publisher does not pipeline.");
    }

    /** Why an event does not belong in this publisher's store, if it does not. It is then kept. May block. */
    default Optional<String> whyWrongStore(OutboxEvent event) {
        return Optional.empty();
    }

    /** No other store's relay has taken {@linkplain #whyWrongStore such an event} for some seconds. */
    default void keptInWrongStore(OutboxEvent event, String reason) {}

    /** Lets the publisher inspect its clients. Called with each of the default store's {@link Relay#heartbeat}s. */
    default void heartbeat() {}

    /** The consumers that have a {@linkplain #destination destination} of their own; the same at every call. */
    default List<ServedConsumer> consumers() {
        return List.of();
    }

    /** The receiver of a channel's events; the same at every call. */
    default Destination destination(String channel) {
        return Destination.BROKER;
    }
}
