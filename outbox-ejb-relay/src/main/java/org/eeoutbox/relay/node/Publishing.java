package org.eeoutbox.relay.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.connector.HeartbeatListener;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.channel.ChannelDeployment;
import org.eeoutbox.relay.channel.RelaySettings;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.delivery.isolation.ConsumerIsolation;
import org.eeoutbox.relay.engine.BacklogShare;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.relay.health.BacklogDetails;
import org.eeoutbox.relay.health.BacklogDetails.Isolation;
import org.eeoutbox.relay.health.NodeStatus;
import org.eeoutbox.relay.health.Vitals;
import org.eeoutbox.relay.metrics.RecentActivity;
import org.eeoutbox.relay.stores.StoreRelay.Endpoints;
import org.eeoutbox.relay.stores.StoreRelay.Figures;
import org.eeoutbox.relay.stores.StoreRelays;
import org.eeoutbox.relay.stores.StoreRunner;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.broker.BoundChannel;

/**
 * The part of a node that exists only if it has channels to relay. It connects each store's relay to its destinations and listeners.
 * Only the default store decides whether the node is live or ready. Thread-safe.
 */
final class Publishing {

    private final ChannelDeployment plan;
    private final NodeParts parts;
    private final Host host;
    private final StoreRunner stores;
    private final Optional<DeliveryEngine> delivery;
    private final RelaySettings settings;
    private final Figures figures;
    private final Vitals vitals;
    private final RecentActivity activity;
    private final HeartbeatPolling pace;
    private final UnservedEvents unserved;

    Publishing(NodeParts parts, Host host, StoreRunner stores, Optional<DeliveryEngine> delivery) {
        this.plan = parts.plan();
        this.parts = parts;
        this.host = host;
        this.stores = stores;
        this.delivery = delivery;
        settings = plan.settings().orElseThrow();
        figures = figuresOf(parts.backlog().orElse(any -> Map.of()));
        figures.backlog().includeIfRegistered(channelsWithoutParking(), figures.backlog());
        var surroundings = new Vitals.Surroundings(
                host::nanoTime,
                host.retrying(),
                channel -> plan.bound(channel).map(BoundChannel::probe).orElse(true),
                settings.heartbeat(),
                host::isSuspended);
        var details = new BacklogDetails(
                plan::isLocal, figures.backlog()::of, figures.backlog()::readingAge, this::isolation);
        vitals = new Vitals(settings.health(), figures.states(), figures.backlog()::lasting, details, surroundings);
        vitals.include(stores::trouble);
        activity = new RecentActivity(plan.channels(), System::currentTimeMillis);
        pace = new HeartbeatPolling(host::nanoTime);
        unserved =
                new UnservedEvents(parts.stores().orElse(null), plan.channels(), settings.heartbeat(), host::nanoTime);
    }

    private Isolation isolation(String ownChannel) {
        for (var channel :
                delivery.map(DeliveryEngine::consumers).orElse(Map.of()).entrySet()) {
            for (String name : channel.getValue()) {
                if (Parking.channel(channel.getKey(), name).equals(ownChannel)) {
                    ConsumerIsolation calls = delivery.orElseThrow().isolation(channel.getKey(), name);
                    if (calls.stoppingCalls() > 0) {
                        return Isolation.STOPPED;
                    }
                    if (calls.isCircuitOpen()) {
                        return Isolation.CIRCUIT_OPEN;
                    }
                    return calls.isDiverted() ? Isolation.DIVERTED : Isolation.NONE;
                }
            }
        }
        return Isolation.NONE;
    }

    private Figures figuresOf(Backlog tables) {
        Backlog backlog = delivery.isEmpty()
                ? tables
                : new PausedBacklog(tables, delivery.get().pauses());
        return Figures.of(backlog, plan.channels(), host::nanoTime);
    }

    /** The channels of the consumers that do not park. They may still have the copies from a time when they did. */
    private Set<String> channelsWithoutParking() {
        Set<String> names = new TreeSet<>();
        delivery.map(DeliveryEngine::consumers)
                .orElse(Map.of())
                .forEach((channel, all) -> all.forEach(name -> names.add(Parking.channel(channel, name))));
        names.removeAll(plan.channels());
        return names;
    }

    /** Connects to the brokers' channels, and returns what the relays of all stores are made of. */
    StoreRelays relays(Optional<RelayListener> metrics) {
        OutboxStore store = host.store(parts::store);
        Destinations brokers = parts.brokers();
        List<RelayListener> shared = new ArrayList<>(List.of(activity));
        metrics.ifPresent(shared::add);
        parts.sendSpans().ifPresent(shared::add);
        shared.addAll(host.listeners());
        return new StoreRelays(
                plan.channels(),
                settings.relay(),
                new RelayRuntime(
                        host,
                        host::nanoTime,
                        () -> ThreadLocalRandom.current().nextDouble(),
                        parts.classifier(),
                        shared),
                defaultStore(store, brokers),
                listed -> listedStore(listed, brokers),
                listed -> delivery.ifPresent(engine -> engine.forget(listed)),
                settings.throttle(),
                backlogShare());
    }

    private BacklogShare backlogShare() {
        BacklogShare share = new BacklogShare(settings.backlogShare());
        if (share.isOn() && !settings.throttle()) {
            RelayLog.SHARE_WITHOUT_EFFECT.log("'" + Setting.RELAY_THROTTLE.key() + "' is off");
            return new BacklogShare(BacklogShare.ALL);
        }
        if (share.isOn()) {
            delivery.ifPresent(engine -> engine.observe(call -> failure -> share.countOwnCommit()));
        }
        return share;
    }

    private Endpoints defaultStore(OutboxStore store, Destinations brokers) {
        Destinations all = delivery.map(engine -> engine.destinations(brokers)).orElse(brokers);
        List<RelayListener> listeners = new ArrayList<>(
                List.of(new LoggingListener(host::nanoTime, settings.names()), vitals.listener(), pace));
        delivery.ifPresent(engine -> listeners.add(engine.poll()));
        return new Endpoints(store, host.destinations(all), figures, listeners);
    }

    private Endpoints listedStore(Store store, Destinations brokers) {
        Destinations all =
                delivery.map(engine -> engine.destinations(brokers, store)).orElse(brokers);
        Figures own = figuresOf(store.backlog());
        own.backlog().includeIfRegistered(channelsWithoutParking(), figures.backlog());
        return new Endpoints(
                store.outbox(),
                host.destinations(parts.ownTenantsOnly(all, store, host)),
                own,
                List.of(
                        new LoggingListener(host::nanoTime, settings.names(), store.name()),
                        figures.states().acksElsewhere()));
    }

    void logStart() {
        RelayLog.STARTED.log(
                served(plan.channels()),
                LogText.count(settings.relay().workers(), "worker"),
                LogText.count(settings.relay().batchSize(), "event"),
                settings.heartbeat());
    }

    /** Lists channels for the log, such as "channels 'orders' and the parked events of 'billing', 'shipping'". */
    private static String served(Set<String> all) {
        Set<String> channels = new TreeSet<>();
        Set<String> consumers = new TreeSet<>();
        for (String name : all) {
            ParkingChannel.parse(name)
                    .ifPresentOrElse(parked -> consumers.add(parked.consumer()), () -> channels.add(name));
        }
        return Stream.concat(listed("channels", channels), listed("the parked events of", consumers))
                .collect(Collectors.joining(" and "));
    }

    private static Stream<String> listed(String what, Set<String> names) {
        return names.isEmpty() ? Stream.empty() : Stream.of(what + " '" + String.join("', '", names) + "'");
    }

    /** A heartbeat that need not poll still shows that the timer works. */
    void tick(Runnable beforePoll) {
        vitals.beat(() -> {
            if (!pace.isFailing()) {
                beforePoll.run();
            }
            stores.tick(pace.isDue());
            plan.channels().forEach(channel -> plan.bound(channel).ifPresent(Publishing::heartbeat));
            if (!pace.isFailing()) {
                unserved.checkIfDue();
            }
        });
    }

    private static void heartbeat(BoundChannel channel) {
        if (channel instanceof HeartbeatListener listener) {
            listener.heartbeat();
        }
    }

    UnservedEvents unserved() {
        return unserved;
    }

    Set<String> channels() {
        return plan.channels();
    }

    /** Returns the default store's backlog figures. */
    Figures figures() {
        return figures;
    }

    HeartbeatPolling pace() {
        return pace;
    }

    NodeStatus.Relay status() {
        return new NodeStatus.Relay(vitals, activity);
    }
}
