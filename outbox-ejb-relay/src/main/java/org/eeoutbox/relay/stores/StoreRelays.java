package org.eeoutbox.relay.stores;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.engine.Publisher;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayListener;

/**
 * What the relays of listed stores are made of. None of the functions may block.
 *
 * @param first the default store's relay, whose channels and settings they share
 * @param publishers supplies a store's publisher
 * @param forget releases that, once the store's relay has stopped
 * @param listeners supplies the listeners for the store of a name
 * @param throttles whether backlogs yield to the application's transactions
 */
public record StoreRelays(
        Relay first,
        Function<Store, Publisher> publishers,
        Consumer<Store> forget,
        Function<String, List<RelayListener>> listeners,
        boolean throttles) {}
