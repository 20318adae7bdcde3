package org.eeoutbox.relay.node;

import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.relay.CapturedEvents;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.cdc.LogStanding;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.delivery.isolation.ConsumerIsolation;
import org.eeoutbox.relay.delivery.presence.MissedEventsMonitor;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.metrics.BacklogView;
import org.eeoutbox.relay.metrics.ConsumerMetrics;
import org.eeoutbox.relay.metrics.LogView;
import org.eeoutbox.relay.metrics.Meter;
import org.eeoutbox.relay.metrics.Metric;
import org.eeoutbox.relay.metrics.RelayMetrics;
import org.eeoutbox.relay.stores.StoreRelay.Figures;
import org.eeoutbox.relay.stores.StoreRunner;

/** Registers all metrics of a node with the server's backend. Thread-safe. */
final class NodeMetrics {

    private final Meter meter;
    private final NodeParts parts;
    private final ReceiverWatch receivers;
    private final RelayMetrics events;
    private final Optional<ConsumerMetrics> calls;
    private final MissingConsumerGauges missing;
    private volatile BiPredicate<String, String> failuresAreGone = (channel, consumer) -> false;
    private final LogView wal = new LogView();
    private final Set<String> exportedInboxes = ConcurrentHashMap.newKeySet();

    private NodeMetrics(
            Meter meter,
            NodeParts parts,
            Set<String> channels,
            Optional<DeliveryEngine> delivery,
            ReceiverWatch receivers,
            MissingConsumerGauges missing) {
        this.meter = meter;
        this.parts = parts;
        this.missing = missing;
        this.receivers = receivers;
        events = new RelayMetrics(meter, channels, System::nanoTime);
        calls = delivery.map(engine -> new ConsumerMetrics(
                meter, engine.consumers(), engine::slowCalls, System::nanoTime, InstantSource.system()));
    }

    /**
     * Registers the node's metrics. Empty if the server has no metrics backend or the backend fails, neither of which
     * stops the node.
     */
    static Optional<NodeMetrics> export(
            NodeParts parts,
            StoreRunner stores,
            Optional<Publishing> publishing,
            Optional<DeliveryEngine> delivery,
            ReceiverWatch receivers,
            NodeReporter reporter,
            Function<Meter, MissingConsumerGauges> missing) {
        Optional<Meter> meter = Optional.empty();
        try {
            meter = parts.meter();
            if (meter.isEmpty()) {
                RelayLog.NO_METRICS.log();
                return Optional.empty();
            }
            Set<String> channels = publishing.map(Publishing::channels).orElse(Set.of());
            NodeMetrics metrics =
                    new NodeMetrics(meter.get(), parts, channels, delivery, receivers, missing.apply(meter.get()));
            if (publishing.isPresent() && delivery.isPresent()) {
                BacklogView backlog = publishing.get().figures().backlog();
                metrics.failuresAreGone =
                        new StoredFailures(parts.plan().consumers().plans(), backlog, stores, delivery.get())::areGone;
            }
            publishing.ifPresent(each -> metrics.exportChannels(channels, each.figures(), stores));
            publishing.ifPresent(each -> metrics.meter.gauge(Metric.UNSERVED, each.unserved()::total));
            channels.stream()
                    .filter(name -> ParkingChannel.parse(name).isEmpty())
                    .forEach(name -> metrics.meter.gauge(Metric.CONFLICTS, () -> reporter.conflictsOf(name), name));
            Set<String> all = new TreeSet<>(
                    delivery.map(engine -> engine.consumers().keySet()).orElse(Set.of()));
            channels.stream()
                    .filter(name -> ParkingChannel.parse(name).isEmpty())
                    .forEach(all::add);
            Optional<MissedEventsMonitor> monitor =
                    delivery.map(engine -> engine.heartbeat().missedEvents());
            for (String name : all) {
                metrics.meter.gauge(
                        Metric.MISSED,
                        () -> reporter.hasMissedEvents(name)
                                        || monitor.filter(each -> each.hasGap(name))
                                                .isPresent()
                                ? 1
                                : 0,
                        name);
                monitor.ifPresent(each ->
                        metrics.meter.gauge(Metric.POSSIBLY_MISSED, () -> each.hasPossibleRename(name) ? 1 : 0, name));
            }
            metrics.exportStores(stores);
            delivery.ifPresent(metrics::exportCalls);
            metrics.exportInboxes();
            receivers.showMetrics(meter.get());
            RelayLog.METRICS.log(meter.get().name());
            return Optional.of(metrics);
        } catch (RuntimeException e) {
            // As where another application on this server has the same metric with other labels.
            meter.ifPresent(Meter::close);
            RelayLog.WATCH_FAILED.log(e, "metrics");
            return Optional.empty();
        }
    }

    private void exportChannels(Set<String> channels, Figures figures, StoreRunner stores) {
        for (String channel : channels) {
            meter.gauge(
                    Metric.BREAKER,
                    () -> figures.states().isDead(channel)
                                    || stores.trouble(channel).isPresent()
                            ? 1
                            : 0,
                    channel);
        }
        if (parts.backlog().isPresent()) {
            figures.backlog().show(meter, stores::backlogs, stores::failingEvents);
        }
        meter.gauge(Metric.THROTTLE_LIMIT, stores::throttleLimit);
    }

    private void exportStores(StoreRunner stores) {
        meter.gauge(Metric.STORES_FAILING, () -> (double) stores.statuses().stream()
                .filter(store -> store.state().isFailing())
                .count());
        parts.rejections().forEach(rejections -> rejections.listen(events::rejected));
    }

    private void exportCalls(DeliveryEngine delivery) {
        calls.ifPresent(delivery::observe);
        for (String channel : delivery.consumers().keySet()) {
            meter.gauge(Metric.RETRY_AGE, () -> delivery.retryAge(channel).toMillis() / 1e3, channel);
            for (String name : delivery.consumers().getOrDefault(channel, List.of())) {
                meter.gauge(
                        Metric.CONSUMER_PAUSED, () -> delivery.pauses().isPaused(channel, name) ? 1 : 0, channel, name);
                missing.export(channel, name);
                ConsumerIsolation isolation = delivery.isolation(channel, name);
                meter.gauge(Metric.CONSUMER_DIVERTED, () -> isolation.isDiverted() ? 1 : 0, channel, name);
                meter.gauge(Metric.CONSUMER_CIRCUIT_OPEN, () -> isolation.isCircuitOpen() ? 1 : 0, channel, name);
                meter.gauge(Metric.CONSUMER_STOPPING_CALLS, isolation::stoppingCalls, channel, name);
            }
        }
        Set<String> withoutInbox = new TreeSet<>();
        delivery.consumers().values().forEach(withoutInbox::addAll);
        parts.inboxes().forEach(inbox -> withoutInbox.removeAll(inbox.consumers()));
        withoutInbox.forEach(name ->
                meter.gauge(Metric.CONSUMER_FAILING, () -> isFailing(name, /* inInbox= */ false) ? 1 : 0, name));
    }

    /** Can be repeated, since some consumers are known only once they have called the inbox. */
    void exportInboxes() {
        for (InboxCounts inbox : parts.inboxes()) {
            for (String consumer : inbox.consumers()) {
                if (exportedInboxes.add(consumer)) {
                    exportInbox(inbox, consumer);
                }
            }
        }
    }

    private void exportInbox(InboxCounts inbox, String consumer) {
        for (InboxCounts.Kind kind : InboxCounts.Kind.values()) {
            String word = kind.name().toLowerCase(Locale.ROOT);
            meter.gauge(Metric.INBOX, () -> (double) inbox.count(consumer, kind), consumer, word);
        }
        meter.gauge(Metric.CONSUMER_FAILING, () -> isFailing(consumer, inbox.isFailing(consumer)) ? 1 : 0, consumer);
    }

    /** {@code inInbox} says whether the inbox's last delivery has failed, which is all that is known of an untyped consumer. */
    private boolean isFailing(String consumer, boolean inInbox) {
        if (calls.isEmpty()) {
            return inInbox;
        }
        String channel = calls.get().failedChannel(consumer).orElse(null);
        boolean failed = channel == null ? inInbox : !failuresAreGone.test(channel, consumer);
        return failed || calls.get().hangs(consumer);
    }

    /** Reads which consumers no node runs, if that is due. Blocks while the database does. */
    void refreshMissingConsumers() {
        missing.refreshIfDue();
    }

    RelayListener listener() {
        return events;
    }

    @SuppressWarnings("ReferenceEquality") // Class loaders have only identity.
    void captured(CapturedEvents captured) {
        // In an EAR those of another outbox come here too.
        if (captured.getClass().getClassLoader() == NodeMetrics.class.getClassLoader()) {
            events.captured(captured.events());
        }
    }

    void walChanged(LogStanding standing) {
        wal.told(standing, meter);
    }

    void close() {
        missing.close();
        receivers.hideMetrics();
        meter.close();
    }
}
