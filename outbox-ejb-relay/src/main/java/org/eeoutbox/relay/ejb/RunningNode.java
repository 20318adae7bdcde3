package org.eeoutbox.relay.ejb;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.host.ModuleStart;
import org.eeoutbox.internal.log.Release;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.cdc.CommittedShards;
import org.eeoutbox.relay.cdc.LogStanding;
import org.eeoutbox.relay.channel.ChannelDeployment;
import org.eeoutbox.relay.health.NodeStatus;
import org.eeoutbox.relay.node.Host;
import org.eeoutbox.relay.node.Node;
import org.jspecify.annotations.NullMarked;

/**
 * Starts the node for every host. Passes CDI's events to the node, and its status to other beans; both may come before the start.
 * Thread-safe.
 */
@NullMarked
@ApplicationScoped
public class RunningNode implements RelayStatus {

    /** A host's timers. */
    public interface Timers {
        /** Repeats a task until the application stops. Tasks with different names must not delay each other. */
        void repeat(String name, Runnable task, Duration first, Duration interval);

        /** Repeats the node's report, likewise. */
        default void repeatReport(Node node, Duration first, Duration interval) {
            repeat("outbox-report", node::report, first, interval);
        }
    }

    private volatile Optional<Node> node = Optional.empty();
    private Optional<LogStanding> wal = Optional.empty();
    private boolean applicationStarted;
    private boolean held;

    /** For CDI. */
    protected RunningNode() {}

    /**
     * Starts the node, which the host has to stop. If this throws, the node does not run. Timers come last: on WildFly they outlive
     * an EJB that could not start, and each time create another one.
     */
    public Node start(ChannelDeployment plan, Instance<Object> beans, Host host, Timers timers) {
        beans.select(ModuleStart.class).forEach(ModuleStart::prepare);
        Node started = Node.start(new BeanParts(plan, beans), host);
        try {
            started.tickInterval()
                    .ifPresent(interval -> timers.repeat("outbox-heartbeat", started::tick, interval, interval));
            timers.repeat("outbox-retention", started::runRetention, Duration.ofSeconds(1), Duration.ofMinutes(1));
            timers.repeatReport(started, Duration.ofSeconds(1), Duration.ofSeconds(3));
            set(started);
        } catch (RuntimeException e) {
            started.stop(Duration.ZERO);
            throw e;
        }
        return started;
    }

    private synchronized void set(Node started) {
        RelayLog.RELEASE.log(Release.name());
        wal.ifPresent(started::walChanged);
        node = Optional.of(started);
        if (applicationStarted && !held) {
            started.startConsumers();
        }
    }

    /** Makes the consumers also wait for {@link #releaseConsumers}. Call it before the start. */
    public synchronized void holdConsumers() {
        held = true;
    }

    /** Ends that wait. */
    public synchronized void releaseConsumers() {
        if (held && applicationStarted) {
            node.ifPresent(Node::startConsumers);
        }
        held = false;
    }

    /** Consumers start after the application's own observers. Servers differ in whether those come before the EJB's start. */
    void applicationStarted(@Observes @Priority(HookExtension.LAST) Startup event) {
        assumeStarted();
    }

    /** Ends the wait for {@link Startup}, which an observer that does not return holds up. */
    public synchronized void assumeStarted() {
        if (!applicationStarted && !held) {
            node.ifPresent(Node::startConsumers);
        }
        applicationStarted = true;
    }

    /** Whether the consumers no longer wait for the application's start. */
    public synchronized boolean hasApplicationStarted() {
        return applicationStarted && !held;
    }

    /** Consumers stop before the application's own observers, which may close what they use. The host may have stopped them already. */
    void applicationStopping(
            @Observes(notifyObserver = Reception.IF_EXISTS) @Priority(HookExtension.FIRST) Shutdown event) {
        node.ifPresent(Node::stop);
    }

    /** Some containers fire this before {@link Shutdown}, or instead of it. */
    void contextEnding(
            @Observes(notifyObserver = Reception.IF_EXISTS)
                    @Priority(HookExtension.FIRST)
                    @BeforeDestroyed(ApplicationScoped.class)
                    Object context) {
        node.ifPresent(Node::stop);
    }

    void committed(@Observes CommittedEvents commit) {
        node.ifPresent(running -> running.committed(commit));
    }

    void logged(@Observes CommittedShards commit) {
        node.ifPresent(running -> running.committed(commit));
    }

    synchronized void walChanged(@Observes LogStanding standing) {
        wal = Optional.of(standing);
        node.ifPresent(running -> running.walChanged(standing));
    }

    @Override
    public Map<String, Channel> channels() {
        return status().flatMap(NodeStatus::relay)
                .map(NodeStatus.Relay::channels)
                .orElse(Map.of());
    }

    @Override
    public List<SlowCall> slowCalls() {
        return status().map(now -> now.consumers().slowCalls()).orElse(List.of());
    }

    @Override
    public Map<String, String> busiestConsumers() {
        return node.flatMap(Node::delivery)
                .map(engine -> engine.busiestConsumers())
                .orElse(Map.of());
    }

    @Override
    public List<StalledConsumer> stalledConsumers() {
        return status().map(now -> now.consumers().stalled()).orElse(List.of());
    }

    @Override
    public List<IncomingStatus> incoming() {
        return status().map(now -> now.consumers().incoming()).orElse(List.of());
    }

    @Override
    public List<StoreStatus> stores() {
        return status().map(now -> now.stores().listed()).orElse(List.of());
    }

    @Override
    public void poll(String store) {
        node.ifPresent(running -> running.poll(store));
    }

    /** Returns the node's status; empty until the node has started. */
    public Optional<NodeStatus> status() {
        return node.map(Node::status);
    }
}
