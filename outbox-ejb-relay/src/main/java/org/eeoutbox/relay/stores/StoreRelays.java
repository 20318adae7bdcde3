package org.eeoutbox.relay.stores;

import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.engine.BacklogShare;
import org.eeoutbox.relay.engine.RelayConfig;
import org.eeoutbox.relay.engine.RelayRuntime;

/**
 * What the relays of all stores are made of. None of the functions may block for a listed store.
 *
 * @param runtime each store adds its own listeners and backpressure
 * @param first the default store
 * @param listed connects a listed store
 * @param forget releases that, once the store's relay has stopped
 * @param throttles whether backlogs yield to the application's transactions
 * @param share how they yield to the database's other clients
 */
public record StoreRelays(
        Set<String> channels,
        RelayConfig config,
        RelayRuntime runtime,
        StoreRelay.Endpoints first,
        Function<Store, StoreRelay.Endpoints> listed,
        Consumer<Store> forget,
        boolean throttles,
        BacklogShare share) {}
