package org.eeoutbox.relay.channel;

import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.HostLoaders;
import org.jspecify.annotations.NullMarked;

/** Finds what only Reactive Messaging could serve, where it does not. Each check throws with the cause and the fix. */
@NullMarked
record UnfedChannels(MessagingSupport messaging, Config config) {

    private static final String CONNECTOR = "connector";
    private static final String MISSING = "needs Reactive Messaging, which this application lacks. To add it, use"
            + " outbox-starter-payara on Payara and GlassFish; use outbox-starter and enable the subsystem on WildFly,"
            + " or the feature mpReactiveMessaging-3.0 on Open Liberty. On Quarkus, add its messaging extension.";
    private static final String MISSING_IN_EAR = "needs Reactive Messaging, which this application lacks. WildFly has a"
            + " subsystem for it, and Open Liberty the feature mpReactiveMessaging-3.0. Keep outbox-starter-ear, since the"
            + " other starters are for WARs.";

    private static boolean hasEarStarter() {
        return HostLoaders.of(UnfedChannels.class).isPresent();
    }

    private static String missing() {
        return hasEarStarter() ? MISSING_IN_EAR : MISSING;
    }

    /** The problem of an application that has channels to relay, and not even the API of Reactive Messaging. */
    Optional<OutboxConfigurationException> withoutApi(Set<String> relayed) {
        return messaging.hasApi() || relayed.isEmpty()
                ? Optional.empty()
                : Optional.of(new OutboxConfigurationException(
                        "Publishing needs Reactive Messaging, which is missing: on Payara add"
                                + " outbox-smallrye, on WildFly enable the subsystem, on Open Liberty enable the"
                                + " feature mpReactiveMessaging-3.0. Or use "
                                + (hasEarStarter()
                                        ? "outbox-starter-ear with all its dependencies"
                                        : "outbox-starter-local")
                                + ", which needs none of them."
                                + " If another server publishes, set '" + RelayMode.KEY + "' to 'off'."));
    }

    /** Checks the connector of a channel that the relay publishes to. */
    void requireOutgoing(String channel) {
        requireConnector(outgoing(channel), "To publish without it, use outbox-kafka, outbox-jms or outbox-rabbitmq.");
    }

    /** Checks the connector that feeds a channel's typed consumers. */
    void requireIncoming(String channel, ChannelProperties source) {
        try {
            requireIncoming(source);
        } catch (OutboxConfigurationException e) {
            // A loopback falls back to the server's connector if ours is missing, which is then the real cause.
            if (outgoing(channel)
                    .value(CONNECTOR)
                    .filter(connector -> messaging.ownConnectorsOnly() || MessagingEnvironment.isOwn(connector))
                    .isPresent()) {
                requireOutgoing(channel);
            }
            throw e;
        }
    }

    private void requireIncoming(ChannelProperties source) {
        requireConnector(source, "To consume without it, use outbox-kafka, outbox-jms or outbox-rabbitmq.");
    }

    private void requireConnector(ChannelProperties channel, String alternative) {
        Optional<String> connector = channel.value(CONNECTOR);
        if (!messaging.hasApi()
                || (messaging.implemented() && !messaging.ownConnectorsOnly())
                || connector.isEmpty()
                || messaging.isDirect(connector.get())) {
            return;
        }
        String name = connector.get();
        String subject = "The channel '" + channel.prefix() + "*' has the connector '" + name + "', which ";
        if (messaging.ownConnectorsOnly()) {
            throw new OutboxConfigurationException(subject + "the outbox cannot use here. Write '" + channel.prefix()
                    + "connector=outbox-kafka', and add the dependency org.eeoutbox:outbox-kafka.");
        }
        throw new OutboxConfigurationException(
                MessagingEnvironment.isOwn(name)
                        ? subject + "is not in the application or cannot be loaded. Add the dependency org.eeoutbox:"
                                + name + " with its dependencies."
                        : subject + missing() + " " + alternative);
    }

    /** Checks an enabled bean, once the outbox has taken its typed consumers over. */
    void requireFed(AnnotatedType<?> bean) {
        if ((messaging.implemented() && messaging.directConnectors().isEmpty())
                || ApplicationLoader.isOfAnother(
                        UnfedChannels.class, bean.getJavaClass().getClassLoader())) {
            return;
        }
        for (AnnotatedMethod<?> method : bean.getMethods()) {
            String consumer = "@Incoming at " + bean.getJavaClass().getName() + "."
                    + method.getJavaMember().getName();
            method.getAnnotations().stream()
                    .filter(ConsumerSignature::isIncoming)
                    .flatMap(incoming -> ConsumerSignature.channels(incoming).stream())
                    .forEach(channel -> requireFed(channel, consumer));
        }
        ChannelUsers users = new ChannelUsers();
        users.add(bean);
        users.byChannel()
                .forEach((channel, user) ->
                        requireFed(channel, user, "Fire an @Outboxed event, and consume it with @Incoming, instead."));
    }

    /** Checks the channel of a method that is left to Reactive Messaging. */
    void requireFed(String channel, String consumer) {
        requireFed(channel, consumer, incomingAdvice(channel));
    }

    private String incomingAdvice(String channel) {
        Optional<String> connector = incoming(channel).value(CONNECTOR);
        if (connector.isEmpty()) {
            return "No @Outboxed event names that channel, and '" + MessagingKeys.incoming(channel)
                    + "connector' is not set; check its name.";
        }
        return messaging.isDirect(connector.get())
                ? "The outbox calls only methods that take an event's class, String, byte[] or a Message of one, return"
                        + " void or a CompletionStage, and are not @Outgoing."
                : "To consume without it, use outbox-kafka, outbox-jms or outbox-rabbitmq.";
    }

    private void requireFed(String channel, String user, String advice) {
        ChannelProperties incoming = incoming(channel);
        ChannelProperties outgoing = outgoing(channel);
        if (!incoming.isEnabled() || !outgoing.isEnabled()) {
            return;
        }
        String subject = "Nothing would serve the channel '" + channel + "' of " + user + ": ";
        if (!messaging.implemented()) {
            if (incoming.value(CONNECTOR).filter(MessagingEnvironment::isOwn).isPresent()) {
                requireIncoming(incoming);
            }
            throw new OutboxConfigurationException(subject + "it " + missing() + " " + advice);
        }
        if (Stream.of(incoming, outgoing)
                .flatMap(each -> each.value(CONNECTOR).stream())
                .anyMatch(messaging::isDirect)) {
            throw new OutboxConfigurationException(subject + (messaging.ownConnectorsOnly() ? "" : "in this EAR ")
                    + "the outbox feeds its connector, not Reactive Messaging. " + advice);
        }
    }

    private ChannelProperties incoming(String channel) {
        return new ChannelProperties(config, MessagingKeys.incoming(channel), Map.of());
    }

    private ChannelProperties outgoing(String channel) {
        return new ChannelProperties(config, MessagingKeys.channel(channel), Map.of());
    }
}
