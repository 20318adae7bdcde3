package org.eeoutbox.relay.node;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.relay.channel.ChannelDeployment;
import org.eeoutbox.relay.delivery.ConsumerReports;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.engine.RelayConfig.Policy;
import org.eeoutbox.relay.health.ChannelStates;
import org.eeoutbox.spi.broker.BoundChannel;
import org.jspecify.annotations.Nullable;

/** Assembles a node's report from its plan, its connectors and its consumers. Thread-safe. */
final class ReportSource implements Supplier<NodeReport> {

    private final UUID id;
    private final Map<String, String> destinations = new TreeMap<>();
    private final @Nullable ConsumerReports consumers;
    private final ReceiverWatch receivers;
    private final Optional<ChannelStates> states;
    private volatile @Nullable String name;

    ReportSource(
            ChannelDeployment plan,
            @Nullable DeliveryEngine delivery,
            ReceiverWatch receivers,
            Optional<ChannelStates> states) {
        this.states = states;
        this.id = delivery == null ? UUID.randomUUID() : delivery.heartbeat().nodeId();
        Map<String, Policy> policies =
                plan.settings().map(settings -> settings.relay().policies()).orElse(Map.of());
        this.consumers = delivery == null
                ? null
                : delivery.reports(channel ->
                        policies.getOrDefault(channel, Policy.DEFAULT).maxRate());
        this.receivers = receivers;
        for (String channel : plan.channels()) {
            if (ParkingChannel.parse(channel).isEmpty()) {
                destinations.put(
                        channel,
                        plan.bound(channel)
                                .map(BoundChannel::describeDestination)
                                .orElse("local"));
            }
        }
    }

    @Override
    public NodeReport get() {
        Map<String, FailureSummary> failures = new TreeMap<>();
        destinations.forEach((channel, destination) -> states.filter(any -> !destination.equals("local"))
                .flatMap(all -> all.failure(channel))
                .ifPresent(failure -> failures.put(channel, failure)));
        return new NodeReport(
                id,
                name(),
                destinations,
                consumers == null ? List.of() : consumers.read(receivers.statuses()),
                failures);
    }

    /** The JVM may ask a name server for its host's name, so this is done once, and not during the deployment. */
    private String name() {
        String known = name;
        if (known == null) {
            known = ManagementFactory.getRuntimeMXBean().getName();
            name = known;
        }
        return known;
    }
}
