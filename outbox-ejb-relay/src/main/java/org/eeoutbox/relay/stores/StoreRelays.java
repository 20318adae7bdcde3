package org.eeoutbox.relay.stores;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.RelayConfig;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.engine.RelayRuntime;

/**
 * What the relays of all stores are made of. None of the functions may block for a listed store.
 *
 * @param runtime its listeners and its backpressure are replaced by each store's own
 * @param first the default store
 * @param destinations supplies those of a listed store
 * @param forget releases them, once the store's relay has stopped
 * @param listeners supplies the listeners for a store's relay
 * @param throttles whether backlogs yield to the application's transactions
 */
public record StoreRelays(
        Set<String> channels,
        RelayConfig config,
        RelayRuntime runtime,
        StoreRelay.Endpoints first,
        Function<Store, Destinations> destinations,
        Consumer<Store> forget,
        Function<StoreRelay.Figures, List<RelayListener>> listeners,
        boolean throttles) {}
