package org.eeoutbox.relay.engine;

import java.util.function.LongSupplier;
import org.eeoutbox.spi.OutboxStore;

/** What all workers of a relay share, but for the store, of which each has its own view. */
record RelayContext(
        OutboxStore store,
        StoreHealth health,
        Destinations destinations,
        RelayConfig config,
        LongSupplier clock,
        Backoff backoff,
        Failures failures,
        Listeners listeners,
        StopSignal stop,
        ClaimMemory memory) {

    RelayContext forOneThread() {
        return new RelayContext(
                store.forOneThread(), health, destinations, config, clock, backoff, failures, listeners, stop, memory);
    }
}
