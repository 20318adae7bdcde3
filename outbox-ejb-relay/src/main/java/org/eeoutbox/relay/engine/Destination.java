package org.eeoutbox.relay.engine;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/** What the engine has to know about the receiver of one channel's events. The defaults describe a broker. Thread-safe. */
@NullMarked
public interface Destination {

    /** The capacity of a destination that buffers whatever it is given. */
    int UNLIMITED = Integer.MAX_VALUE;

    /** Takes every event at once, and may lose a send without an ack or nack. */
    Destination BROKER = new Destination() {};

    /** Takes the place of the publisher for the events of one claim. Confined to the claim's worker. */
    interface Sends {
        /** As {@link Publisher#publish}. */
        CompletionStage<Void> send(OutboxEvent event);

        /** The claim is about to end, after which operators can change or remove any of its events. */
        void claimEnds();
    }

    /**
     * Shows it a whole claim before the first send, if it wants to see that.
     *
     * @param chains the events that may be sent, each list in its order
     */
    default Optional<Sends> open(Supplier<List<List<Claimed>>> chains) {
        return Optional.empty();
    }

    /** How many more events it can start now; 0 or less if none. Must not block. */
    default int capacity() {
        return UNLIMITED;
    }

    /**
     * Registers what to run, on any thread, when the capacity may have grown. All stores share a channel's capacity, and
     * only the default store's destination is asked.
     */
    default void onCapacity(Runnable wakeUp) {}

    /** Why this deployment must leave an event to another one, if it must. */
    default Optional<String> whyUnknown(OutboxEvent event) {
        return Optional.empty();
    }

    /** No other deployment has taken an {@linkplain #whyUnknown unknown} event for some seconds. */
    default void unclaimed(OutboxEvent event, String reason) {}

    /**
     * Whether it always knows what has become of a send. Such a send has no timeout, and when it outlasts its claim, its
     * event is reserved in the store so that no other node sends it again.
     */
    default boolean tracksSends() {
        return false;
    }

    /** What a tracked send is doing, for operators. */
    default String progress(OutboxEvent event) {
        return "";
    }

    /** Registers what to run, on any thread, when the destination has itself committed events to its channel. */
    default void onStored(Consumer<ShardId> wake) {}

    /** Stops a tracked send, because an operator or another node has taken its event. */
    default void cancel(OutboxEvent event) {}

    /** A claim was ended early, because the pool has no connection left. */
    default void poolExhausted() {}
}
