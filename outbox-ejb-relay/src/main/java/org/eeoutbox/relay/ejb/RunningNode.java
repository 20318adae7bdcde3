package org.eeoutbox.relay.ejb;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.log.Release;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.cdc.CommittedShards;
import org.eeoutbox.relay.cdc.LogStanding;
import org.eeoutbox.relay.health.NodeStatus;
import org.eeoutbox.relay.node.Node;
import org.jspecify.annotations.NullMarked;

/** Passes CDI's events to the node, and its status to other beans. Both may come before the host has started it. Thread-safe. */
@NullMarked
@ApplicationScoped
public class RunningNode implements RelayStatus {

    private volatile Optional<Node> node = Optional.empty();
    private Optional<LogStanding> wal = Optional.empty();
    private boolean applicationStarted;

    /** For CDI. */
    protected RunningNode() {}

    /** Takes the node that the host has started. */
    public synchronized void set(Node started) {
        RelayLog.RELEASE.log(Release.name());
        wal.ifPresent(started::walChanged);
        node = Optional.of(started);
        if (applicationStarted) {
            started.startConsumers();
        }
    }

    /** Consumers start after the application's own observers. Servers differ in whether those come before the EJB's start. */
    synchronized void applicationStarted(@Observes @Priority(Integer.MAX_VALUE) Startup event) {
        if (!applicationStarted) {
            node.ifPresent(Node::startConsumers);
        }
        applicationStarted = true;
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

    /** Empty until the node has started. */
    public Optional<NodeStatus> status() {
        return node.map(Node::status);
    }
}
