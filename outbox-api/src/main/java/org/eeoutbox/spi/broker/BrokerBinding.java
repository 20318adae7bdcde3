package org.eeoutbox.spi.broker;

import java.util.Map;
import java.util.Optional;

/**
 * Lets the relay publish through a Reactive Messaging connector. Register an implementation, with a public constructor
 * without parameters, in {@code META-INF/services/org.eeoutbox.spi.broker.BrokerBinding}.
 *
 * <p>A binding vouches that its connector <b>acks a message only after the broker has stored it durably</b>: the relay
 * settles an event on that ack. Every registered binding is instantiated, perhaps several times, so only {@link #bind}
 * and {@link #knownAttributes} may load the broker's client library.
 */
public interface BrokerBinding {

    /**
     * Names the broker in error messages.
     *
     * @return a name such as {@code Kafka}
     */
    String name();

    /**
     * Selects this binding for a channel.
     *
     * @param connector the channel's {@code connector} attribute
     * @return whether this binding handles that connector
     */
    boolean supports(String connector);

    /**
     * Decides between bindings that support the same connector. The highest wins; a tie fails the deployment.
     *
     * @return 0 by default; the built-in bindings have negative priorities
     */
    default int priority() {
        return 0;
    }

    /**
     * Supplies application-wide configuration that the application's own overrides. Called while MicroProfile Config
     * starts, so it must not read configuration. Prefer {@link #channelDefaults}, which leaves other channels alone.
     *
     * @return values by full key, usually {@code mp.messaging.connector.<connector>.<attribute>}
     */
    default Map<String, String> defaults() {
        return Map.of();
    }

    /**
     * Supplies attributes for one channel of the outbox. {@link #bind} and the connector see each of them unless a key of
     * the channel or of its connector sets it. Connectors prefer them to {@linkplain ChannelAttributes#withMap
     * configuration maps}, so return the map's value where there is one. Called before each {@link #bind}.
     *
     * @param attributes what the application has configured
     * @return values by bare attribute name, such as {@code acks}
     */
    default Map<String, String> channelDefaults(ChannelAttributes attributes) {
        return Map.of();
    }

    /**
     * Lists the connector's attributes, so that the deployment can report a key that has no effect. Called for outgoing
     * and incoming channels. It may load the broker's client library.
     *
     * @param connector a connector that this binding supports
     * @param configured the attributes of one of its channels, by bare name
     * @return empty, the default, to leave the attributes unchecked
     */
    default Optional<KnownAttributes> knownAttributes(String connector, Map<String, String> configured) {
        return Optional.empty();
    }

    /**
     * Validates a channel, without I/O. Called twice during deployment: before beans exist, and again when
     * {@linkplain ChannelAttributes#withMap configuration maps} can be read. The relay uses the second result.
     *
     * @param attributes the channel's configuration
     * @return how to publish on this channel
     * @throws org.eeoutbox.OutboxConfigurationException if the configuration could lose or reorder events
     */
    BoundChannel bind(ChannelAttributes attributes);
}
