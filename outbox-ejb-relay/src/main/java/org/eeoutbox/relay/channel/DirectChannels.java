package org.eeoutbox.relay.channel;

import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.relay.RelayLog;
import org.jspecify.annotations.NullMarked;
import org.reactivestreams.Publisher;

/** The channels that the outbox connects to its own connectors, without Reactive Messaging. Thread-safe. */
@NullMarked
final class DirectChannels {

    private final MessagingEnvironment environment;
    private final Map<String, Sink> sinks = new ConcurrentHashMap<>();
    private final Map<String, Publisher<? extends Message<?>>> streams = new ConcurrentHashMap<>();

    DirectChannels(MessagingEnvironment environment) {
        this.environment = environment;
    }

    /** During the deployment, so that a connector's objection to its attributes fails it. No connector needs its broker yet. */
    void open(DeploymentPlan plan, Config config, BeanManager beans) {
        plan.subscriptions().forEach((channel, incoming) -> {
            if (incoming.direct()) {
                String name = incoming.name();
                String connector = incoming.properties().value("connector").orElseThrow();
                Config attributes = ChannelConfig.of(name, incoming.properties(), Map.of());
                streams.put(channel, connector(connector, name, beans).incoming(name, attributes));
            }
        });
        for (ChannelSettings channel : plan.sentBy(ChannelPlan.Transport.DIRECT)) {
            Config attributes = ChannelConfig.of(channel.name(), channel.properties(config), Map.of());
            sinks.put(
                    channel.name(),
                    connector(channel.connector(), channel.name(), beans).outgoing(channel.name(), attributes));
        }
    }

    private DirectConnector connector(String name, String channel, BeanManager beans) {
        RelayLog.DIRECT.log(channel, name);
        return new DirectConnector(
                name,
                environment
                        .bean(name)
                        .orElseThrow(() -> new OutboxConfigurationException("The connector '" + name
                                + "' of the channel '" + channel + "' is not an enabled bean. Do not veto it.")),
                beans);
    }

    Optional<Sink> sink(String channel) {
        return Optional.ofNullable(sinks.get(channel));
    }

    Optional<Publisher<? extends Message<?>>> stream(String channel) {
        return Optional.ofNullable(streams.get(channel));
    }
}
