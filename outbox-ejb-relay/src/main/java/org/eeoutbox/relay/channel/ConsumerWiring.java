package org.eeoutbox.relay.channel;

import jakarta.enterprise.inject.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.eeoutbox.internal.connector.Rebalances;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.ConsumerBeans;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.delivery.StreamHolder;
import org.eeoutbox.relay.delivery.presence.OwnConsumers;
import org.eeoutbox.relay.engine.WorkerThreads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

/** Connects a valid deployment's consumers to their sources. Thread-safe. */
@NullMarked
public final class ConsumerWiring {

    private final DeploymentPlan plan;
    private final DeploymentFacts facts;
    private final ConsumerBeans consumers;
    private final DirectChannels direct;
    private final boolean affectReadiness;
    private @Nullable ConsumerRegistry registry;

    ConsumerWiring(DeploymentPlan plan, DeploymentFacts facts, ConsumerBeans consumers, DirectChannels direct) {
        this.plan = plan;
        this.facts = facts;
        this.consumers = consumers;
        this.direct = direct;
        this.affectReadiness = new ConfigReader(facts.config())
                .text(Setting.HEALTH_CHANNELS.key())
                .filter("readiness"::equalsIgnoreCase)
                .isPresent();
    }

    /** Whether an incoming channel that receives nothing makes the node unready. That also holds while the relay is off. */
    public boolean affectReadiness() {
        return affectReadiness;
    }

    /** The plan of each channel that has typed consumers. */
    public List<ConsumerPlan> plans() {
        return plan.consumers();
    }

    /** All typed consumers. */
    public synchronized ConsumerRegistry registry(Instance<Object> beans) {
        if (registry == null) {
            registry = consumers.registry(plan.consumers(), facts.consumers(), beans);
        }
        return registry;
    }

    /** A new engine that has no subscription and is not started; empty if there is no typed consumer. */
    public Optional<DeliveryEngine> engine(
            Instance<Object> beans, WorkerThreads threads, LongSupplier nanoClock, Duration nodeListLease) {
        if (plan.consumers().isEmpty()) {
            return Optional.empty();
        }
        ConfigReader reader = new ConfigReader(facts.config());
        var own = OwnConsumers.of(
                registry(beans).channels(),
                ApplicationIdentity.of(reader),
                ApplicationIdentity.configured(reader).isPresent(),
                plan.relayed());
        var defaults = new DeliveryEngine.Defaults(RelaySettings.source(reader), plan.relayed(), nodeListLease);
        boolean parks =
                plan.consumers().stream().anyMatch(each -> each.settings().parks());
        Instance<Parking> bean = beans.select(Parking.class);
        Parking parking = parks ? bean.get() : null;
        return Optional.of(new DeliveryEngine(
                registry(beans),
                parking == null ? bean::get : () -> parking,
                () -> beans.select(MissedEvents.class).get(),
                own,
                defaults,
                threads,
                nanoClock));
    }

    /** Subscribes an engine to the incoming channels of its consumers. */
    public void subscribe(DeliveryEngine engine, Instance<Object> beans) {
        List<Rebalances> rebalances = beans.select(Rebalances.class).stream().toList();
        plan.subscriptions().forEach((channel, incoming) -> {
            engine.subscribe(
                    channel,
                    direct.stream(channel).orElseGet(() -> stream(channel, beans)),
                    rebalances.stream()
                            .flatMap(each -> each.assignments(incoming.properties()::value).stream())
                            .findFirst()
                            .orElse(message -> null)::apply);
        });
    }

    /** The channels that connectors feed, as far as their configuration shows: each is disabled or unknown. */
    public List<IncomingStatus> incomingChannels() {
        Map<String, ChannelProperties> channels = new TreeMap<>();
        Stream.concat(facts.consumers().channels().stream(), facts.users().keySet().stream())
                .forEach(name -> channels.put(
                        name, new ChannelProperties(facts.config(), MessagingKeys.incoming(name), Map.of())));
        channels.values()
                .removeIf(each -> each.value(ChannelProperties.CONNECTOR).isEmpty());
        plan.consumers().stream()
                .flatMap(each -> each.incoming().stream())
                .forEach(incoming -> channels.put(incoming.name(), incoming.properties()));
        return channels.entrySet().stream()
                .map(each -> configured(each.getKey(), each.getValue()))
                .toList();
    }

    private static IncomingStatus configured(String name, ChannelProperties channel) {
        if (!channel.isEnabled()) {
            return IncomingStatus.withoutEvidence(
                    name, State.DISABLED, "Its attribute 'enabled' is false, so its messages stay in the broker.");
        }
        String connector = channel.value(ChannelProperties.CONNECTOR).orElse("");
        return IncomingStatus.withoutEvidence(
                name,
                State.UNKNOWN,
                MessagingEnvironment.isOwn(connector)
                        ? "Nothing has subscribed to it yet."
                        : "The connector '" + connector + "' does not report to the outbox.");
    }

    private static Publisher<? extends Message<?>> stream(String channel, Instance<Object> beans) {
        return beans.select(StreamHolder.class, new OutboxChannel.Literal(channel)).get().stream();
    }
}
