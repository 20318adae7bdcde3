package org.eeoutbox.relay.ejb;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.cdc.CommittedShards;
import org.eeoutbox.relay.cdc.LogStanding;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.channel.RelaySettings;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.health.ChannelStates;
import org.eeoutbox.relay.health.HealthExtension;
import org.eeoutbox.relay.health.Vitals;
import org.eeoutbox.relay.messaging.IgnoredKey;
import org.eeoutbox.relay.metrics.BacklogView;
import org.eeoutbox.relay.metrics.ConsumerMetrics;
import org.eeoutbox.relay.metrics.LogView;
import org.eeoutbox.relay.metrics.Meter;
import org.eeoutbox.relay.metrics.Meters;
import org.eeoutbox.relay.metrics.Metric;
import org.eeoutbox.relay.metrics.RecentActivity;
import org.eeoutbox.relay.metrics.RelayMetrics;
import org.eeoutbox.relay.stores.StoreRelay;
import org.eeoutbox.relay.stores.StoreRunner;
import org.eeoutbox.relay.tracing.CallSpans;
import org.eeoutbox.relay.tracing.SendSpans;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.CapturedEvents;
import org.eeoutbox.spi.InboxCounts;
import org.eeoutbox.spi.Rejections;
import org.eeoutbox.spi.Tenants;
import org.eeoutbox.spi.broker.BoundChannel;

/**
 * Whoever watches the relay: log, metrics, health, traces. Each is optional, and none that fails keeps the relay from
 * running. No type that a server may lack is named here.
 */
@ApplicationScoped
class Watch implements RelayStatus {

    @Inject
    @Any
    private Instance<Object> beans;

    @Inject
    private HealthExtension health;

    private final Pace pace = new Pace(System::nanoTime);
    private final LogView log = new LogView();
    private final Set<String> consumers = ConcurrentHashMap.newKeySet();
    private volatile Optional<StoreRunner> runner = Optional.empty();

    /** The listeners that all stores' relays have. */
    private volatile List<RelayListener> shared = List.of();

    private volatile Vitals vitals;
    private volatile BacklogView backlog;
    private volatile RelayMetrics metrics;
    private volatile Meter meter;
    private volatile RecentActivity activity;
    private volatile DeliveryEngine delivery;
    private volatile ConsumerMetrics calls;
    private volatile ReceiverWatch receivers = ReceiverWatch.NONE;

    @Override
    public Map<String, RelayStatus.Channel> channels() {
        return activity == null ? Map.of() : activity.report(vitals::problem);
    }

    @Override
    public List<SlowCall> slowCalls() {
        return delivery == null ? List.of() : delivery.slowCalls();
    }

    @Override
    public List<StalledConsumer> stalledConsumers() {
        return Stream.concat(
                        receivers.stalled(), delivery == null ? Stream.empty() : delivery.stalledConsumers().stream())
                .toList();
    }

    @Override
    public List<IncomingStatus> incoming() {
        return receivers.statuses();
    }

    @Override
    public List<StoreStatus> stores() {
        return runner.map(StoreRunner::statuses).orElse(List.of());
    }

    @Override
    public void poll(String store) {
        runner.ifPresent(stores -> stores.poll(store));
    }

    /** Watches the stores. */
    void include(StoreRunner stores, BooleanSupplier listIsKnown) {
        health.health().storeList(listIsKnown);
        runner = Optional.of(stores);
        health.health().stores(stores::statuses);
    }

    private Optional<String> troubleInListedStores(String channel) {
        return runner.flatMap(stores -> stores.trouble(channel));
    }

    /** Watches the typed consumers too. To be called first. */
    void include(DeliveryEngine engine) {
        delivery = engine;
        health.health().report(engine::slowCalls);
        optional("traces", () -> CallSpans.find(beans)).ifPresent(engine::observe);
    }

    /** This node only stores events. */
    void withoutRelay() {
        health.health().started(null);
        startMetrics(Set.of(), found -> {});
    }

    /** The listeners of a store's relay. The default store comes first, and only it decides whether the node is live or ready. */
    List<RelayListener> over(
            StoreRelay.Figures store, ChannelExtension extension, RelaySettings settings, ThreadFactory threads) {
        boolean first = store.store().equals(Tenants.DEFAULT_STORE);
        if (first) {
            backlog = store.backlog();
        }
        store.backlog().includeIfRegistered(withoutParking(extension.channels()), backlog);
        if (!first) {
            return Stream.concat(Stream.of(new LoggingListener(System::nanoTime, store.store())), shared.stream())
                    .toList();
        }
        Set<String> channels = extension.channels();
        ChannelStates states = store.states();
        Vitals.Surroundings surroundings = new Vitals.Surroundings(
                System::nanoTime,
                threads,
                channel -> extension.bound(channel).map(BoundChannel::probe).orElse(true),
                settings.heartbeat());
        Vitals now = new Vitals(settings.health(), states, store.backlog()::lasting, surroundings);
        now.include(this::troubleInListedStores);
        vitals = now;
        health.health().started(now);
        startMetrics(channels, found -> {
            show(found, channels, states, store.backlog());
            found.gauge(
                    Metric.THROTTLE_LIMIT,
                    () -> runner.map(StoreRunner::throttleLimit).orElse(0.0));
        });
        activity = new RecentActivity(channels, System::currentTimeMillis);
        List<RelayListener> common = new ArrayList<>(List.of(activity));
        if (meter != null) {
            common.add(metrics);
        }
        optional("traces", () -> SendSpans.find(beans, extension::bound)).ifPresent(common::add);
        shared = Stream.concat(Stream.of(states.acksElsewhere()), common.stream())
                .toList();
        return Stream.concat(Stream.of(new LoggingListener(System::nanoTime), now.listener(), pace), common.stream())
                .toList();
    }

    /** The channels of the consumers that do not park. They may still have the copies from a time when they did. */
    private Set<String> withoutParking(Set<String> relayed) {
        Set<String> names = new TreeSet<>();
        if (delivery != null) {
            delivery.consumers()
                    .forEach((channel, all) -> all.forEach(name -> names.add(Parking.channel(channel, name))));
        }
        names.removeAll(relayed);
        return names;
    }

    /** Watches the incoming channels too. To be called before the relay starts. */
    void includeIncoming(List<IncomingStatus> configured) {
        receivers = ReceiverWatch.find(configured, beans);
        boolean affectsReadiness = new ConfigReader(ConfigProvider.getConfig(ApplicationLoader.of(Watch.class)))
                .text(Setting.HEALTH_CHANNELS.key())
                .filter("readiness"::equalsIgnoreCase)
                .isPresent();
        health.health().receivers(receivers::statuses, affectsReadiness);
    }

    void includeIgnored(List<IgnoredKey> keys) {
        health.health().ignored(keys);
    }

    private void startMetrics(Set<String> channels, Consumer<Meter> more) {
        optional("metrics", this::findMeter).ifPresent(found -> {
            try {
                RelayMetrics started = new RelayMetrics(found, channels, System::nanoTime);
                more.accept(found);
                found.gauge(
                        Metric.STORES_FAILING,
                        () -> stores().stream()
                                .filter(store -> store.state().isFailing())
                                .count());
                beans.select(Rejections.class).forEach(rejections -> rejections.listen(started::rejected));
                meter = found;
                metrics = started;
                measureCalls();
                showConsumers();
                receivers.showMetrics(found);
                RelayLog.METRICS.log(found.name());
            } catch (RuntimeException e) {
                // As where another application on this server has the same metric with other labels.
                meter = null;
                metrics = null;
                found.close();
                RelayLog.WATCH_FAILED.log(e, "metrics");
            }
        });
    }

    private Optional<Meter> findMeter() {
        Optional<Meter> found = Meters.find(beans);
        if (found.isEmpty()) {
            RelayLog.NO_METRICS.log();
        }
        return found;
    }

    private void measureCalls() {
        if (delivery != null) {
            calls = new ConsumerMetrics(
                    meter, delivery.consumers(), delivery::slowCalls, System::nanoTime, InstantSource.system());
            delivery.observe(calls);
            for (String channel : delivery.consumers().keySet()) {
                meter.gauge(Metric.RETRY_AGE, () -> delivery.retryAge(channel).toMillis() / 1e3, channel);
            }
            Set<String> withoutInbox = new TreeSet<>();
            delivery.consumers().values().forEach(withoutInbox::addAll);
            beans.select(InboxCounts.class).forEach(inbox -> withoutInbox.removeAll(inbox.consumers()));
            withoutInbox.forEach(
                    name -> meter.gauge(Metric.CONSUMER_FAILING, () -> calls.isFailing(name) ? 1 : 0, name));
        }
    }

    /** Some are known only once they have called the inbox. */
    void showConsumers() {
        for (InboxCounts inbox : beans.select(InboxCounts.class)) {
            for (String consumer : inbox.consumers()) {
                if (meter != null && consumers.add(consumer)) {
                    show(inbox, consumer);
                }
            }
        }
    }

    boolean hasConsumers() {
        return beans.select(InboxCounts.class).stream()
                .anyMatch(inbox -> !inbox.consumers().isEmpty());
    }

    private void show(InboxCounts inbox, String consumer) {
        for (InboxCounts.Kind kind : InboxCounts.Kind.values()) {
            String word = kind.name().toLowerCase(Locale.ROOT);
            meter.gauge(Metric.INBOX, () -> inbox.count(consumer, kind), consumer, word);
        }
        meter.gauge(
                Metric.CONSUMER_FAILING,
                () -> inbox.isFailing(consumer) || (calls != null && calls.isFailing(consumer)) ? 1 : 0,
                consumer);
    }

    private void show(Meter meter, Set<String> channels, ChannelStates states, BacklogView view) {
        for (String channel : channels) {
            meter.gauge(
                    Metric.BREAKER,
                    () -> states.isDead(channel)
                                    || troubleInListedStores(channel).isPresent()
                            ? 1
                            : 0,
                    channel);
        }
        if (beans.select(Backlog.class).isResolvable()) {
            view.show(meter, channel -> runner.stream().flatMap(stores -> stores.backlogs(channel)));
        }
    }

    private static <T> Optional<T> optional(String what, Supplier<Optional<T>> search) {
        try {
            return search.get();
        } catch (RuntimeException e) {
            RelayLog.WATCH_FAILED.log(e, what);
            return Optional.empty();
        }
    }

    void committed(@Observes CommittedEvents committed) {
        CapturedEvents captured = committed.captured();
        RelayMetrics counting = metrics;
        // In an EAR those of another outbox come here too.
        if (counting != null && captured.getClass().getClassLoader() == Watch.class.getClassLoader()) {
            counting.captured(captured.events());
        }
    }

    void logged(@Observes CommittedShards committed) {
        pace.committed();
    }

    void logged(@Observes LogStanding standing) {
        pace.log(standing);
        log.told(standing, meter);
        health.health().log(standing.text());
    }

    /** A heartbeat that does not have to look shows all the same that the timer works. */
    void beat(StoreRunner stores) {
        vitals.beat(() -> stores.tick(pace.isDue()));
    }

    void end() {
        receivers.hideMetrics();
        if (meter != null) {
            meter.close();
        }
    }
}
