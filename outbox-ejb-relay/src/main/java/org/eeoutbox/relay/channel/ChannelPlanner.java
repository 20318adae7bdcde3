package org.eeoutbox.relay.channel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.PendingLogMessage;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.channel.ChannelPlan.Outgoing;
import org.eeoutbox.relay.channel.ChannelPlan.Transport;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.ConsumerPlanner;
import org.eeoutbox.relay.messaging.KeyAudit;
import org.eeoutbox.spi.Channels;
import org.jspecify.annotations.NullMarked;

/** Plans an application's channels from its facts. It changes nothing, and needs no container. Immutable. */
@NullMarked
final class ChannelPlanner {

    private final DeploymentFacts facts;
    private final Config config;
    private final ConsumerPlanner consumers;
    private final UnfedChannels unfed;

    ChannelPlanner(DeploymentFacts facts) {
        this.facts = facts;
        this.config = facts.config();
        this.consumers = new ConsumerPlanner(
                facts.consumers(),
                config,
                facts.messaging().directSources(),
                facts.messaging().standalone());
        this.unfed = new UnfedChannels(facts.messaging(), config);
    }

    /** Before any bean exists. What is wrong is returned among the plan's problems. */
    DeploymentPlan plan() {
        Map<String, ChannelPlan> channels = new TreeMap<>();
        List<PendingLogMessage> notices = new ArrayList<>();
        List<OutboxConfigurationException> problems = new ArrayList<>();
        RelayMode mode = RelayMode.POLLING;
        Optional<RelaySettings> relay = Optional.empty();
        try {
            mode = RelayMode.of(config);
            Set<String> ofOutbox = outboxChannels();
            if (mode != RelayMode.POLLING) {
                ofOutbox.removeAll(facts.users().keySet());
                notices.add(PendingLogMessage.of(mode == RelayMode.OFF ? RelayLog.OFF : RelayLog.EXTERNAL));
            }
            planEach(facts.consumers().channels(), channels, plan -> withConsumers(plan, ofOutbox));
            if (mode == RelayMode.POLLING) {
                omitConsequences(channels, ofOutbox);
                ofOutbox.removeAll(consumers.onlyConsumed(consumersOf(channels)));
                unfed.withoutApi(ofOutbox).ifPresent(problems::add);
                ChannelReader reader = new ChannelReader(config, identifier -> Map.of(), warning -> {});
                KeyAudit keys = new KeyChecks(facts).audit();
                planEach(ofOutbox, channels, plan -> withOutgoing(plan, reader, keys));
                relay = Optional.of(relaySettings(channels));
            }
        } catch (OutboxConfigurationException e) {
            problems.add(e);
        }
        // A method with several channels is the problem of each.
        Set<String> reported = new HashSet<>();
        return new DeploymentPlan(
                mode,
                channels,
                relay,
                notices,
                Stream.concat(problemsOf(channels), problems.stream())
                        .filter(each -> reported.add(each.getMessage()))
                        .toList());
    }

    /** Removes the channels from those to publish whose problems would only follow from a faulty consumer's. */
    private void omitConsequences(Map<String, ChannelPlan> channels, Set<String> toPublish) {
        List<String> faulty = channels.values().stream()
                .filter(each -> each.problem().isPresent())
                .map(ChannelPlan::name)
                .toList();
        if (!toPublish.containsAll(faulty)) {
            // A consumer that names the wrong channel would also make the right one seem to lack a connector.
            toPublish.removeIf(name -> !consumers.hasDestination(name));
        }
        faulty.forEach(toPublish::remove);
    }

    /** A channel with a destination is relayed even if nothing appears to fire its events, since some may be stored. */
    private Set<String> outboxChannels() {
        Set<String> names = new TreeSet<>(Channels.configured(config));
        facts.events().forEach(event -> names.add(Channels.of(event, config)));
        facts.eventsOfOthers().stream()
                .map(event -> Channels.of(event, config))
                .filter(consumers::hasDestination)
                .filter(channel -> !facts.users().containsKey(channel))
                .forEach(names::add);
        return names;
    }

    private static void planEach(
            Set<String> names, Map<String, ChannelPlan> channels, UnaryOperator<ChannelPlan> step) {
        for (String name : names) {
            ChannelPlan plan = channels.getOrDefault(name, ChannelPlan.of(name));
            try {
                channels.put(name, step.apply(plan));
            } catch (OutboxConfigurationException e) {
                channels.put(name, plan.with(e));
            }
        }
    }

    private ChannelPlan withConsumers(ChannelPlan plan, Set<String> ofOutbox) {
        Optional<ConsumerPlan> typed = consumers.plan(plan.name(), ofOutbox);
        typed.flatMap(ConsumerPlan::subscription)
                .ifPresent(incoming -> unfed.requireIncoming(plan.name(), incoming.properties()));
        return typed.map(plan::with)
                .or(() -> consumers.ofUntyped(plan.name()).map(plan::with))
                .orElse(plan);
    }

    private ChannelPlan withOutgoing(ChannelPlan plan, ChannelReader reader, KeyAudit keys) {
        String name = plan.name();
        unfed.requireOutgoing(name);
        String user = facts.users().get(name);
        if (user != null) {
            // A second emitter would send beside the outbox and its order, and a stream would take the broker's events.
            throw new OutboxConfigurationException("The channel '" + name + "' belongs to the outbox, and the"
                    + " application uses it too: " + user
                    + ". Fire an @Outboxed event instead of sending, since only that commits with the transaction."
                    + " To receive the events, write an @Incoming method.");
        }
        keys.requireNoLostConnector(name);
        return plan.with(plan.isLocal() ? Outgoing.LOCAL : toBroker(reader.read(name)));
    }

    private Outgoing toBroker(ChannelSettings settings) {
        return new Outgoing(
                facts.messaging().isDirect(settings.connector()) ? Transport.DIRECT : Transport.EMITTER,
                Optional.of(settings));
    }

    /**
     * Completes a plan: reads the attributes again, and adds the channels of parked events.
     *
     * @throws OutboxConfigurationException for what could not be seen earlier
     */
    DeploymentPlan refine(DeploymentPlan early, DeploymentFacts.Late late) {
        Map<String, ChannelPlan> channels = new TreeMap<>(early.channels());
        for (ConsumerPlan plan : early.consumers()) {
            channels.put(plan.channel(), early.channel(plan.channel()).with(consumers.refine(plan, late.maps())));
        }
        consumers.checkNames(consumersOf(channels));
        List<PendingLogMessage> notices = new ArrayList<>(early.notices());
        notices.addAll(consumers.notices(consumersOf(channels), early.relay().isPresent()));
        // Only with Quarkus's messaging does a channel without a 'connector' usually read from a broker.
        if (facts.messaging().implemented() && facts.messaging().ownConnectorsOnly()) {
            notices.addAll(consumers.neverFired(consumersOf(channels)));
        }
        if (early.relay().isEmpty()) {
            return new DeploymentPlan(early.mode(), channels, Optional.empty(), notices, List.of());
        }
        ChannelReader reader = new ChannelReader(
                config,
                late.maps(),
                late.warnings(),
                connector -> late.takesDefaults() || facts.messaging().isDirect(connector));
        for (ChannelSettings broker : early.brokers()) {
            Outgoing outgoing = toBroker(reader.read(broker.name()));
            requireEnabled(outgoing);
            channels.computeIfPresent(broker.name(), (name, plan) -> plan.with(outgoing));
        }
        for (ConsumerPlan plan : early.consumers()) {
            if (plan.settings().parks()) {
                late.consumers()
                        .apply(plan.channel())
                        .forEach(each -> addParking(Parking.channel(plan.channel(), each), channels));
            }
        }
        return new DeploymentPlan(early.mode(), channels, Optional.of(relaySettings(channels)), notices, List.of());
    }

    private void requireEnabled(Outgoing outgoing) {
        ChannelProperties channel = outgoing.settings().orElseThrow().properties(config);
        if (outgoing.transport() == Transport.DIRECT && !channel.isEnabled()) {
            throw ConfigReader.invalid(
                    channel.prefix() + "enabled",
                    channel.value("enabled").orElseThrow(),
                    "'true'; to stop publishing, pause the channel or set '" + RelayMode.KEY + "' to 'off'");
        }
    }

    private static void addParking(String name, Map<String, ChannelPlan> channels) {
        ChannelPlan plan = channels.getOrDefault(name, ChannelPlan.of(name));
        if (plan.outgoing().isPresent()) {
            throw new OutboxConfigurationException("The channel '" + name + "' has the name that a consumer's"
                    + " parked events need. Rename the channel or the consumer.");
        }
        channels.put(name, plan.with(Outgoing.LOCAL));
    }

    private RelaySettings relaySettings(Map<String, ChannelPlan> channels) {
        Map<String, Outgoing> relayed = outgoingOf(channels);
        Duration longestDelivery = relayed.values().stream()
                .flatMap(each -> each.settings().stream())
                .map(ChannelSettings::deliveryTimeout)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return RelaySettings.read(config, relayed.keySet(), longestDelivery);
    }

    private static Map<String, Outgoing> outgoingOf(Map<String, ChannelPlan> channels) {
        Map<String, Outgoing> found = new TreeMap<>();
        channels.forEach((name, plan) -> plan.outgoing().ifPresent(each -> found.put(name, each)));
        return found;
    }

    private static List<ConsumerPlan> consumersOf(Map<String, ChannelPlan> channels) {
        return channels.values().stream()
                .flatMap(each -> each.consumers().stream())
                .toList();
    }

    private static Stream<OutboxConfigurationException> problemsOf(Map<String, ChannelPlan> channels) {
        return channels.values().stream().flatMap(each -> each.problem().stream());
    }
}
