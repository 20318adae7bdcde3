package org.eeoutbox.relay.delivery;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.CopyDelivery;
import org.eeoutbox.relay.delivery.call.KeptCopies;
import org.eeoutbox.relay.delivery.call.Recipient;
import org.eeoutbox.relay.delivery.local.LocalDestination;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.StoreGate;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.spi.OutboxStore.ServedConsumer;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.spi.Tenants;

/**
 * The relay's destinations that lead to this node's consumers, in every store: the local channels and the parking
 * channels. Thread-safe once the channels have been added.
 */
final class LocalChannels {

    /** The destinations for the local channels and parking channels of one tenant store. */
    private record Listed(Store store, Map<String, LocalDestination> destinations) {
        void close() {
            destinations.values().forEach(LocalDestination::close);
        }
    }

    private final Routes routes;
    private final DeliveryEngine.Defaults defaults;

    /** The default store's destinations, by channel. */
    private final Map<String, LocalDestination> destinations = new HashMap<>();

    private final Map<String, Listed> listed = new ConcurrentHashMap<>();
    private final List<ServedConsumer> served = new ArrayList<>();
    private final Map<ServedConsumer, Set<String>> types = new HashMap<>();
    private final Map<ServedConsumer, Set<String>> namesWithoutInbox = new HashMap<>();
    private volatile boolean onlyCopies;

    LocalChannels(Routes routes, DeliveryEngine.Defaults defaults) {
        this.routes = routes;
        this.defaults = defaults;
    }

    void add(ChannelDeliveries events, Scheduler scheduler, StoreGate gate, boolean diverts) {
        String channel = events.channel().name();
        if (events.channel().isLocal()) {
            var consumers = new LocalDestination.Consumers(
                    row -> events.local(row, defaults.source()),
                    row -> events.channel().whyUnknown(row.event()),
                    () -> onlyCopies || events.isPaused(),
                    /* ofCopies= */ false,
                    (row, store) -> false,
                    // A local channel's events do not wait for a stopped consumer if that can be diverted.
                    () -> StoppedConsumers.describe(diverts ? List.of() : events.recipients()));
            destinations.put(channel, new LocalDestination(channel, scheduler, gate, consumers, routes.defaultStore()));
        }
        for (Recipient consumer : events.recipients()) {
            String own = Parking.channel(channel, consumer.name());
            // A consumer that does not park still needs a parking channel for requests to reprocess, unless an ordinary
            // channel has that name.
            if (events.channel().settings().parks()
                    || (defaults.relayed().contains(channel)
                            && !defaults.relayed().contains(own))) {
                var consumers = new LocalDestination.Consumers(
                        row -> new CopyDelivery(events, consumer, row, defaults.source(), recorded -> true),
                        new KeptCopies(consumer.consumer(), events.copiesForOthers())::whyKept,
                        consumer::isPaused,
                        /* ofCopies= */ true,
                        (copy, store) -> CopyDelivery.isHeldBack(consumer, copy, store)
                                || events.copiesForOthers().isLeftToOtherNode(consumer, copy.event()),
                        () -> StoppedConsumers.describe(List.of(consumer)));
                destinations.put(own, new LocalDestination(own, scheduler, gate, consumers, routes.defaultStore()));
                var offered = new ServedConsumer(
                        channel, consumer.name(), consumer.consumer().isIdempotent());
                served.add(offered);
                namesWithoutInbox.put(offered, consumer.consumer().namesWithoutInbox());
                consumer.consumer().types().ifPresent(taken -> types.put(offered, taken));
            }
        }
    }

    /** Leaves the local channels' new events to other nodes from now on. */
    void claimOnlyCopies() {
        onlyCopies = true;
    }

    /** Whether any store has copies on one of some parking channels. Takes a query for each. */
    boolean hasCopies(List<String> channels) {
        Stream<Parking> ofTenants =
                listed.values().stream().map(each -> each.store().parking());
        return Stream.concat(Stream.of(routes.defaultStore().parking().get()), ofTenants)
                .anyMatch(store -> channels.stream().anyMatch(store::hasCopies));
    }

    /** Wakes a store's relay after an event has been parked. Does nothing for a tenant store that has no relay yet. */
    void parked(String store, ShardId shard) {
        Optional<Map<String, LocalDestination>> ofStore = store.equals(Tenants.DEFAULT_STORE)
                ? Optional.of(destinations)
                : Optional.ofNullable(listed.get(store)).map(Listed::destinations);
        ofStore.ifPresent(all -> requireNonNull(all.get(shard.channel())).stored(shard));
    }

    Destinations destinations(Destinations brokers) {
        return join(brokers, destinations);
    }

    private Destinations join(Destinations brokers, Map<String, LocalDestination> local) {
        return new Destinations(
                channel -> local.containsKey(channel)
                        ? local.get(channel)
                        : brokers.byChannel().apply(channel),
                List.copyOf(served),
                Map.copyOf(types),
                Map.copyOf(namesWithoutInbox),
                row -> Optional.ofNullable(local.get(row.event().channel())).flatMap(own -> own.whyKept(row)));
    }

    Destinations destinations(Destinations brokers, Store store) {
        if (store.name().equals(Tenants.DEFAULT_STORE)) {
            return destinations(brokers);
        }
        StoreHandle tables = routes.tablesOf(store);
        Map<String, LocalDestination> own = new HashMap<>();
        destinations.forEach((channel, sibling) -> own.put(channel, sibling.in(tables)));
        Listed added = new Listed(store, Map.copyOf(own));
        Optional.ofNullable(listed.put(store.name(), added)).ifPresent(Listed::close);
        return join(brokers, added.destinations());
    }

    void forget(Store store) {
        Listed known = listed.get(store.name());
        if (known != null && known.store().equals(store) && listed.remove(store.name(), known)) {
            known.close();
            routes.forget(store);
        }
    }
}
