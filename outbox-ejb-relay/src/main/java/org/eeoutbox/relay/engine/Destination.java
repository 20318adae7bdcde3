package org.eeoutbox.relay.engine;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/**
 * The receiver of one channel's events: a broker, or the application's own consumers. The defaults describe a broker, which takes
 * every event at once and may lose a send without an ack or nack. Called by several threads, never inside a transaction.
 */
@NullMarked
public interface Destination {

    /** The capacity of a destination that buffers whatever it is given. */
    int UNLIMITED = Integer.MAX_VALUE;

    /** Takes the events of one claim. Confined to the claim's worker. */
    @FunctionalInterface
    interface Sends {

        /** Begins to send one event. The result may be reported on any thread, and an exception counts as a nack. */
        void send(Claimed event, Consumer<SendResult> result);

        /** The claim is about to end, after which operators can change or remove any of its events. */
        default void claimEnds() {}
    }

    /**
     * Begins the sends of a claim.
     *
     * @param chains the events that may be sent, each list in its order
     */
    Sends open(Supplier<List<List<Claimed>>> chains);

    /** Whether {@link #sendAll} works; the same at every call. */
    default boolean pipelines() {
        return false;
    }

    /**
     * Begins to send several events of one shard. The broker must store an ordered event only after all earlier ones of its
     * aggregate in this list. An event that is given up because of another is reported as aborted.
     *
     * @param events not empty, and no replays
     * @param results one for each event; they may be reported in any order
     */
    default void sendAll(List<OutboxEvent> events, List<? extends Consumer<SendResult>> results) {
        throw new UnsupportedOperationException("This destination does not pipeline.");
    }

    /** Lets it inspect its clients. Called with each of the default store's {@link Relay#heartbeat}s. */
    default void heartbeat() {}

    /** Whether an operator has paused its consumer, so that its channel is neither polled nor claimed. Must not block. */
    default boolean isPaused() {
        return false;
    }

    /** How many more events it can start now; 0 or less if none. Must not block. */
    default int capacity() {
        return UNLIMITED;
    }

    /** Whether a retry gets the next free capacity, when a claim also has a first attempt to send. Must not block. */
    default boolean wantsRetry() {
        return true;
    }

    /**
     * Registers what to run, on any thread, when the capacity may have grown. All stores share a channel's capacity, and
     * only the default store's destination is asked.
     */
    default void onCapacity(Runnable wakeUp) {}

    /**
     * Whether it always knows what has become of a send. Such a send has no timeout, and when it outlasts its claim, its
     * event is reserved in the store so that no other node sends it again.
     */
    default boolean tracksSends() {
        return false;
    }

    /** Whether sends are waiting for a slow consumer, so that a claim would hold its connection in vain. Must not block. */
    default boolean isBackedUp() {
        return false;
    }

    /** Whether a due retry cannot be called yet, or a copy is for another node. Its row stays as it is, so its wait costs no write. Must not block. */
    default boolean holdsBack(Claimed event) {
        return false;
    }

    /** How many calls of diverted consumers are running on threads of their own. Must not block. */
    default int callsOnDedicatedThreads() {
        return 0;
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
