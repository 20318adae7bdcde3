package org.eeoutbox.relay.node;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.engine.WorkerThreads;
import org.eeoutbox.spi.OutboxStore;

/**
 * Where a node runs. A server supplies only the threads. A host without a server may also replace the clock, the tables or the
 * brokers. Thread-safe.
 */
public interface Host extends WorkerThreads {

    /** The node's monotonic clock. It may jump ahead. Waits for threads and acks at a stop or a pause take real time. */
    default long nanoTime() {
        return System.nanoTime();
    }

    /** The clock that times the consumers' calls and their retries. It differs only where a host speeds up the relays alone. */
    default long consumerNanoTime() {
        return nanoTime();
    }

    /** For how long a node relies on its list of the other nodes. It must be the same on all nodes. */
    default Duration nodeListLease() {
        return Duration.ofSeconds(3);
    }

    /** Whether the server has stopped its timers on purpose, so that the node gets no ticks. */
    default boolean isSuspended() {
        return false;
    }

    /** Starts the work of {@linkplain #retrying retrying} threads again if the server has dropped them. Called with each tick. */
    default void replaceDroppedThreads() {}

    /** Whether the server has dropped every new thread for so long that it needs a restart. */
    default boolean withholdsThreads() {
        return false;
    }

    /** The node begins to stop. Its relays may still need threads, to deliver the parked events of a release. */
    default void stopping() {}

    /** The default store, given the application's bean. */
    default OutboxStore store(Supplier<OutboxStore> bean) {
        return bean.get();
    }

    /** Reads which other stores the node serves. May block. */
    default List<Store> listedStores(Stores stores) {
        return stores.refresh();
    }

    /** Where a store's relay sends, given the planned destinations. */
    default Destinations destinations(Destinations planned) {
        return planned;
    }

    /** Whether the node calls the application's consumers. */
    default boolean runsConsumers() {
        return true;
    }

    /** Whether the connectors feed the consumers. Otherwise the host subscribes {@link Node#delivery} to its own streams. */
    default boolean hasIncomingConnectors() {
        return true;
    }

    /** More listeners for the relays of all stores. */
    default List<RelayListener> listeners() {
        return List.of();
    }
}
