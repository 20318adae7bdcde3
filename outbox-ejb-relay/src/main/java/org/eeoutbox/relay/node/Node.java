package org.eeoutbox.relay.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.internal.relay.ExternalReader;
import org.eeoutbox.internal.relay.Housekeeping;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.cdc.CommittedShards;
import org.eeoutbox.relay.cdc.LogStanding;
import org.eeoutbox.relay.channel.ChannelDeployment;
import org.eeoutbox.relay.channel.RelaySettings;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.health.NodeStatus;
import org.eeoutbox.relay.stores.StoreRunner;
import org.eeoutbox.relay.stores.StoreRuntime;
import org.eeoutbox.spi.Tenants;

/**
 * The outbox of one deployment on one server: the relays of its stores, the delivery to its consumers, and their monitoring. A node
 * has no timer. Its host calls {@link #tick}, {@link #report} and {@link #runRetention}, and reports commits. Thread-safe.
 */
public final class Node {

    private static final Duration DEFAULT_TICK = Duration.ofSeconds(1);
    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(10);

    private final ChannelDeployment plan;
    private final NodeParts parts;
    private final Host host;
    private final Optional<DeliveryEngine> delivery;
    private final ReceiverWatch receivers;
    private final Optional<Stores> tenantStores;
    private final StoreRuntime runtime;
    private final StoreRunner stores;

    /** The node's relays; empty on a node that only stores events. */
    private final Optional<Publishing> publishing;

    /** Decides when to poll next: the outbox table, or an external reader's slot. */
    private final HeartbeatPolling pace;

    private final Optional<NodeMetrics> metrics;
    private final NodeReporter reporter;
    private final Cleanup cleaning = new Cleanup();
    private final Cleanup reading = new Cleanup();
    private volatile Optional<String> walState = Optional.empty();

    /** A server's timers and the application's commits go on after the stop, until the application has ended. */
    private final CountDownLatch stopBegun = new CountDownLatch(1);

    private final RetentionRuns retentionRuns = new RetentionRuns(this::isStopping);

    private Node(NodeParts parts, Host host) {
        this.plan = parts.plan();
        this.parts = parts;
        this.host = host;
        Optional<RelaySettings> settings = plan.settings();
        Optional<RelaySettings> relaying =
                settings.filter(any -> !plan.channels().isEmpty());
        if (settings.isPresent() && relaying.isEmpty()) {
            RelayLog.NO_CHANNELS.log();
        }
        delivery = host.runsConsumers() ? parts.delivery(host) : Optional.empty();
        receivers = new ReceiverWatch(plan.consumers().incomingChannels(), parts.connectors());
        tenantStores = hasExternalReader() ? Optional.empty() : parts.tenantStores();
        runtime = new StoreRuntime(
                host,
                host::nanoTime,
                settings.map(RelaySettings::heartbeat).orElse(DEFAULT_TICK),
                settings.flatMap(RelaySettings::idlePoll),
                relaying.map(RelaySettings::stopGrace).orElse(DEFAULT_GRACE));
        stores = new StoreRunner(tenantStores.map(bean -> () -> host.listedStores(bean)), this::cleanListed, runtime);
        publishing = relaying.map(any -> new Publishing(parts, host, stores, delivery));
        pace = publishing.map(Publishing::pace).orElseGet(() -> new HeartbeatPolling(host::nanoTime));
        Optional<Stores> tables = publishing.isPresent() || delivery.isPresent() ? parts.stores() : Optional.empty();
        reporter = new NodeReporter(
                () -> tables.flatMap(all -> all.defaultStore().newReportWriter()),
                new ReportSource(
                        plan,
                        delivery.orElse(null),
                        receivers,
                        publishing.map(each -> each.figures().states())),
                host::nanoTime);
        Supplier<List<ConsumerReport>> missing =
                () -> tables.map(all -> all.defaultStore().missingConsumers()).orElse(List.of());
        metrics = NodeMetrics.export(
                parts,
                stores,
                publishing,
                delivery,
                receivers,
                reporter,
                meter -> new MissingConsumerGauges(meter, missing, host::nanoTime));
    }

    /**
     * Starts to publish. No consumer is called before {@link #startConsumers}. Call it on a thread of the application, outside any
     * transaction. If it throws, nothing keeps running.
     *
     * @throws org.eeoutbox.OutboxConfigurationException if the default store is missing, or its tables do not fit
     */
    public static Node start(NodeParts parts, Host host) {
        Node node = new Node(parts, host);
        try {
            node.delivery.ifPresent(engine -> engine.pauses().onChange(() -> node.pausesChanged(engine)));
            node.delivery.ifPresent(engine -> engine.heartbeat().join());
            if (host.hasIncomingConnectors()) {
                node.delivery.ifPresent(parts::subscribe);
            }
            node.stores.start(node.publishing.map(each -> each.relays(node.metrics.map(NodeMetrics::listener))));
        } catch (RuntimeException e) {
            node.stop(Duration.ZERO, () -> {});
            throw e;
        }
        node.publishing.ifPresent(Publishing::logStart);
        return node;
    }

    /** Lets the consumers be called. Call it once, when the application's own beans have started. */
    public void startConsumers() {
        delivery.ifPresent(DeliveryEngine::start);
    }

    /** The engine that calls the typed consumers, if there are any. */
    public Optional<DeliveryEngine> delivery() {
        return delivery;
    }

    /** How often to call {@link #tick}; empty if it has nothing to do. */
    public Optional<Duration> tickInterval() {
        if (publishing.isPresent()) {
            return Optional.of(runtime.heartbeat());
        }
        return hasExternalReader() || delivery.isPresent() || tenantStores.isPresent()
                ? Optional.of(DEFAULT_TICK)
                : Optional.empty();
    }

    /** Reads the consumers' pauses, and polls the default store or follows the external reader. Blocks while the database does. */
    public void tick() {
        ParentSpan.unsampled().run(this::poll);
    }

    private void poll() {
        if (isStopping()) {
            return;
        }
        host.replaceDroppedThreads();
        delivery.ifPresent(DeliveryEngine::releaseDueRetries);
        delivery.ifPresent(DeliveryEngine::logStoppedConsumers);
        if (publishing.isPresent()) {
            publishing.get().tick(this::followPauses);
            return;
        }
        followPauses();
        if (hasExternalReader() && pace.isDue()) {
            reading.unlessRunning(this::followReader);
        }
    }

    private void followReader() {
        try {
            parts.externalReaders().forEach(ExternalReader::follow);
        } catch (OutboxException e) {
            pace.storeFailed(e);
            throw e;
        }
        pace.storeRecovered();
    }

    private void followPauses() {
        delivery.ifPresent(engine -> engine.heartbeat().beat());
    }

    /** Every store is polled, since an idle one would not notice that its events can go on. */
    private void pausesChanged(DeliveryEngine engine) {
        Set<String> waiting = engine.waitingIncomingChannels();
        receivers.connectors().forEach(each -> each.pause(waiting));
        publishing.ifPresent(each -> each.pace().committed());
        stores.statuses().forEach(store -> stores.poll(store.name()));
    }

    /** Writes the node's report if it is due. To be called every few seconds, on another thread than {@link #tick}. */
    public void report() {
        // A server's pool logs a stack trace for each connection that it cannot open.
        if (!isStopping() && (publishing.isEmpty() || !pace.isFailing())) {
            ParentSpan.unsampled().run(() -> {
                delivery.ifPresent(engine -> engine.heartbeat().renewNode());
                reporter.reportIfDue();
                metrics.ifPresent(NodeMetrics::refreshMissingConsumers);
            });
        }
    }

    /** Runs the default store's retention. To be called about once a minute. */
    public void runRetention() {
        if (isStopping()) {
            return;
        }
        metrics.ifPresent(NodeMetrics::exportInboxes);
        // The relay has reported the outage. An external reader can also fail for reasons of its own.
        if (publishing.isEmpty() || !pace.isUnreachable()) {
            ParentSpan.unsampled()
                    .run(() -> cleaning.unlessRunning(() -> parts.retention().forEach(this::clean)));
        }
    }

    private void cleanListed(Store store) {
        publishing.ifPresent(each -> each.unserved().checkListed(store));
        clean(store.housekeeping());
    }

    /** A server that only stores events leaves old rows to others, and may have no right to remove any. */
    private void clean(Housekeeping retention) {
        if (publishing.isPresent() || hasExternalReader() || hasInbox()) {
            retentionRuns.run(retention, Housekeeping::run);
        } else {
            retentionRuns.run(retention, Housekeeping::renew);
        }
    }

    private boolean hasExternalReader() {
        return plan.mode() == RelayMode.EXTERNAL;
    }

    private boolean hasInbox() {
        for (InboxCounts inbox : parts.inboxes()) {
            if (!inbox.consumers().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Wakes the relay for a transaction of this server. Cheap enough for the thread that has committed it. */
    public void committed(CommittedEvents commit) {
        if (isStopping()) {
            return;
        }
        metrics.ifPresent(each -> each.captured(commit.captured()));
        if (commit.store().equals(Tenants.DEFAULT_STORE)) {
            pace.skipBackoff();
        }
        stores.committed(commit.store(), commit.captured());
    }

    /** Wakes the relay for commits in the WAL. Those include this server's own; a poll in vain costs little. */
    public void committed(CommittedShards commit) {
        pace.committed();
        stores.logged(commit.shards());
    }

    /** Takes note of how the resource adapter follows the WAL. */
    public void walChanged(LogStanding standing) {
        publishing.ifPresent(each -> each.pace().log(standing));
        metrics.ifPresent(each -> each.walChanged(standing));
        walState = Optional.of(standing.text());
    }

    /** Has a listed store polled within a heartbeat, even if it is idle. */
    public void poll(String store) {
        stores.poll(store);
    }

    /** What the node knows now. Reaches neither a database nor a broker. */
    public NodeStatus status() {
        return new NodeStatus(
                publishing.map(Publishing::status),
                new NodeStatus.Stores(tenantStores.map(Stores::isListKnown).orElse(true), stores.statuses()),
                new NodeStatus.Consumers(
                        receivers.statuses(),
                        plan.consumers().affectReadiness(),
                        delivery.map(DeliveryEngine::slowCalls).orElse(List.of()),
                        delivery.map(DeliveryEngine::stalledConsumers).orElse(List.of())),
                walState,
                plan.ignoredKeys(),
                host.withholdsThreads());
    }

    /** Waits up to a limit for the stop to begin, and returns whether it has. */
    public boolean awaitStop(Duration limit) throws InterruptedException {
        return stopBegun.await(limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    private boolean isStopping() {
        return stopBegun.getCount() == 0;
    }

    /** Stops within {@code outbox.relay.stop-grace}. A further call only waits for the first. */
    public synchronized void stop() {
        if (!isStopping()) {
            stop(runtime.stopGrace());
        }
    }

    /** Stops, and waits up to the grace period for acks, running calls and retention. */
    public void stop(Duration grace) {
        stop(grace, () -> publishing.ifPresent(any -> RelayLog.STOPPED.log()));
    }

    private void pollAllStores() {
        stores.tick(/* poll= */ true);
        stores.statuses().forEach(store -> stores.poll(store.name()));
    }

    private void stop(Duration grace, Runnable relaysStopped) {
        long deadline = System.nanoTime() + grace.toNanos();
        stopBegun.countDown();
        host.stopping();
        Runnable stopRelays = () -> {
            stores.stop(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
            relaysStopped.run();
        };
        delivery.ifPresentOrElse(engine -> engine.stop(grace, this::pollAllStores, stopRelays), stopRelays);
        reporter.stop();
        retentionRuns.awaitEnd(deadline);
        // On some servers the metrics outlive the application.
        metrics.ifPresent(NodeMetrics::close);
    }
}
