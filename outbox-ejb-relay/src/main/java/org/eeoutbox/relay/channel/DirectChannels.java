package org.eeoutbox.relay.channel;

import jakarta.enterprise.inject.spi.BeanManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.consumer.ConsumerRoutes;
import org.eeoutbox.spi.RelayMode;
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
    void open(List<ChannelSettings> outgoing, ConsumerRoutes routes, Config config, BeanManager beans) {
        routes.subscriptions().forEach((channel, source) -> {
            ChannelProperties properties = routes.source(channel);
            String connector = properties.value("connector").orElseThrow();
            if (environment.isDirect(connector)) {
                Config attributes = ChannelConfig.of(source, properties, Map.of());
                streams.put(channel, connector(connector, source, beans).incoming(source, attributes));
            }
        });
        for (ChannelSettings channel : outgoing) {
            if (environment.isDirect(channel.connector())) {
                ChannelProperties properties = channel.properties(config);
                requireEnabled(properties);
                Config attributes = ChannelConfig.of(channel.name(), properties, Map.of());
                sinks.put(
                        channel.name(),
                        connector(channel.connector(), channel.name(), beans).outgoing(channel.name(), attributes));
            }
        }
    }

    private static void requireEnabled(ChannelProperties channel) {
        if (!channel.isEnabled()) {
            throw ConfigReader.invalid(
                    channel.prefix() + "enabled",
                    channel.value("enabled").orElseThrow(),
                    "'true'; to stop publishing, pause the channel or set '" + RelayMode.KEY + "' to 'off'");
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
