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
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.connector.IncomingStatus;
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
import org.eeoutbox.relay.engine.AdaptiveThrottle;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.health.ChannelStates;
import org.eeoutbox.relay.health.HealthExtension;
import org.eeoutbox.relay.health.Vitals;
import org.eeoutbox.relay.metrics.BacklogFeedback;
import org.eeoutbox.relay.metrics.BacklogView;
import org.eeoutbox.relay.metrics.ConsumerMetrics;
import org.eeoutbox.relay.metrics.LogView;
import org.eeoutbox.relay.metrics.Meter;
import org.eeoutbox.relay.metrics.Meters;
import org.eeoutbox.relay.metrics.Metric;
import org.eeoutbox.relay.metrics.RecentActivity;
import org.eeoutbox.relay.metrics.RelayMetrics;
import org.eeoutbox.relay.stores.ListedStores;
import org.eeoutbox.relay.tracing.CallSpans;
import org.eeoutbox.relay.tracing.SendSpans;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.CapturedEvents;
import org.eeoutbox.spi.InboxCounts;
import org.eeoutbox.spi.Rejections;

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
    private volatile Optional<ListedStores> listed = Optional.empty();

    /** The listeners that all stores' relays have. */
    private volatile List<RelayListener> shared = List.of();

    private volatile Vitals vitals;
    private volatile BacklogFeedback backlog;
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
        return listed.map(ListedStores::statuses).orElse(List.of());
    }

    @Override
    public void poll(String store) {
        listed.ifPresent(stores -> stores.poll(store));
    }

    /** Watches the listed stores too. */
    void include(ListedStores stores, BooleanSupplier listIsKnown) {
        health.health().storeList(listIsKnown);
        listed = Optional.of(stores);
        health.health().stores(stores::statuses);
    }

    /** The listeners of a listed store's relay. None of them decides whether the node is live or ready. */
    List<RelayListener> over(String store) {
        return Stream.concat(Stream.of(new LoggingListener(System::nanoTime, store)), shared.stream())
                .toList();
    }

    private Optional<String> troubleInListedStores(String channel) {
        return listed.flatMap(stores -> stores.trouble(channel));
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

    /** The listeners of a relay that is about to start. */
    List<RelayListener> over(
            ChannelExtension extension, RelaySettings settings, ThreadFactory threads, AdaptiveThrottle throttle) {
        Set<String> channels = extension.channels();
        ChannelStates states = new ChannelStates(channels, System::nanoTime);
        Instance<Backlog> tables = beans.select(Backlog.class);
        BacklogView view = tables.isResolvable() ? new BacklogView(tables.get(), channels, System::nanoTime) : null;
        Executor background =
                work -> threads.newThread(() -> Tick.survive(work)).start();
        backlog = view == null ? null : new BacklogFeedback(view, throttle, channels, states::isDead, background);
        Vitals.Surroundings surroundings = new Vitals.Surroundings(
                System::nanoTime, threads, channel -> extension.bound(channel).probe(), settings.heartbeat());
        Vitals now = new Vitals(
                settings.health(),
                states,
                channel -> view == null ? Optional.empty() : view.lasting(channel),
                surroundings);
        now.include(this::troubleInListedStores);
        vitals = now;
        health.health().started(now);
        startMetrics(channels, found -> {
            show(found, channels, states, view);
            found.gauge(
                    Metric.THROTTLE_LIMIT,
                    () -> throttle.limit()
                            + listed.map(ListedStores::throttleLimit).orElse(0.0));
        });
        activity = new RecentActivity(channels, System::currentTimeMillis);
        List<RelayListener> common = new ArrayList<>(List.of(activity));
        if (meter != null) {
            common.add(metrics);
        }
        optional("traces", () -> SendSpans.find(beans, extension::bound)).ifPresent(common::add);
        shared = Stream.concat(Stream.of(states.acksElsewhere()), common.stream())
                .toList();
        return Stream.concat(
                        Stream.of(new LoggingListener(System::nanoTime), states, now.listener(), pace), common.stream())
                .toList();
    }

    /** Watches the incoming channels too. To be called before the relay starts. */
    void includeIncoming(List<IncomingStatus> configured) {
        receivers = ReceiverWatch.find(configured, beans);
        boolean affectsReadiness = new ConfigReader(ConfigProvider.getConfig(ApplicationLoader.of(Watch.class)))
                .text("outbox.health.channels")
                .filter("readiness"::equalsIgnoreCase)
                .isPresent();
        health.health().receivers(receivers::statuses, affectsReadiness);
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
        if (view != null) {
            view.show(meter, channel -> listed.stream().flatMap(stores -> stores.backlogs(channel)));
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
    void beat(Runnable heartbeat) {
        vitals.beat(() -> {
            if (pace.isDue()) {
                heartbeat.run();
            }
            if (backlog != null) {
                backlog.refresh();
            }
        });
    }

    void end() {
        receivers.hideMetrics();
        if (meter != null) {
            meter.close();
        }
    }
}
