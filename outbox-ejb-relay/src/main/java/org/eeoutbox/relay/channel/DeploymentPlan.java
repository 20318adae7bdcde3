package org.eeoutbox.relay.channel;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.relay.PendingLogMessage;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.IncomingChannel;
import org.jspecify.annotations.NullMarked;

/**
 * The plans of an application's channels, and what they have in common. Immutable.
 *
 * @param channels by name, sorted
 * @param relay empty if this node runs no relay
 * @param notices what the log is to say once the plan is refined
 * @param problems what fails the deployment, including the problems of the channels
 */
@NullMarked
record DeploymentPlan(
        RelayMode mode,
        Map<String, ChannelPlan> channels,
        Optional<RelaySettings> relay,
        List<PendingLogMessage> notices,
        List<OutboxConfigurationException> problems) {

    DeploymentPlan {
        channels = Collections.unmodifiableMap(new TreeMap<>(channels));
        notices = List.copyOf(notices);
        problems = List.copyOf(problems);
    }

    ChannelPlan channel(String name) {
        return channels.getOrDefault(name, ChannelPlan.of(name));
    }

    /** The names of the channels that this node's relay serves. */
    Set<String> relayed() {
        return channels.values().stream()
                .filter(each -> each.outgoing().isPresent())
                .map(ChannelPlan::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    List<ChannelSettings> brokers() {
        return channels.values().stream()
                .flatMap(each -> each.broker().stream())
                .toList();
    }

    List<ChannelSettings> sentBy(ChannelPlan.Transport transport) {
        return channels.values().stream()
                .flatMap(each -> each.outgoing().stream())
                .filter(each -> each.transport() == transport)
                .flatMap(each -> each.settings().stream())
                .toList();
    }

    List<ConsumerPlan> consumers() {
        return channels.values().stream()
                .flatMap(each -> each.consumers().stream())
                .toList();
    }

    /** How many connections of the default store the relay and the calls can need at once. Spare threads use only what the pool can spare. */
    int connections() {
        int workers = relay.map(settings -> settings.relay().workers()).orElse(0);
        int total = relayed().isEmpty() ? 0 : workers * relayed().size() + 1;
        for (ConsumerPlan plan : consumers()) {
            total += plan.connections();
        }
        return total;
    }

    /** The enabled incoming channels, by the name of the channel whose consumers they feed. */
    Map<String, IncomingChannel> subscriptions() {
        Map<String, IncomingChannel> found = new TreeMap<>();
        consumers().forEach(each -> each.subscription().ifPresent(incoming -> found.put(each.channel(), incoming)));
        return found;
    }
}
