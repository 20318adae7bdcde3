package org.eeoutbox.spi.broker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.eeoutbox.internal.config.Quantities;

/**
 * Configures a connector's incoming channels for typed consumers. Optional: without a binding, the application
 * configures the channel in full. Register an implementation in
 * {@code META-INF/services/org.eeoutbox.spi.broker.ConsumerBinding}. It must load without the broker's client library.
 */
public interface ConsumerBinding {

    /**
     * The configuration of one channel.
     *
     * @param name the channel's name
     * @param connector the connector's name
     * @param attributes the channel's and its connector's attributes, by bare name
     * @param maps finds a configuration map by its {@code @Identifier}; gives an empty map if there is none, or if beans
     *     do not exist yet
     */
    record Settings(
            String name, String connector, Map<String, String> attributes, Function<String, Map<String, Object>> maps) {

        private static final String LOOPBACK_CONNECTOR = "outbox.loopback.connector";
        private static final String CONCURRENCY = "outbox.concurrency";
        private static final String NACKS = "outbox.nacks";
        private static final String LIMITED_ATTEMPTS = "outbox.limited.attempts";
        private static final String SHARED_STATE = "outbox.shared.state";

        /**
         * Describes consumers that take several messages at a time.
         *
         * @param concurrency how many calls run at once
         * @param nacks whether a message that keeps failing is nacked
         * @return a copy with two more attributes, whose names begin with {@code outbox.}
         */
        public Settings concurrent(int concurrency, boolean nacks) {
            Map<String, String> all = new HashMap<>(attributes);
            all.put(CONCURRENCY, Integer.toString(concurrency));
            all.put(NACKS, Boolean.toString(nacks));
            return new Settings(name, connector, all, maps);
        }

        /**
         * Reads whether the consumers request further messages before they ack. They then ack and nack in the order of
         * arrival, from any thread.
         *
         * @return how many events are processed at once, which may be 1; empty if the consumers take one message at a time
         */
        public OptionalInt concurrency() {
            String value = attributes.get(CONCURRENCY);
            return value == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(value));
        }

        /**
         * Reads whether such consumers nack. They go on with the aggregate's next message if they have it, so a connector
         * that redelivers keeps the order only by holding that back until the ack.
         *
         * @return {@code false} if {@link #concurrency} is empty
         */
        public boolean nacks() {
            return isOn(NACKS);
        }

        /**
         * Describes consumers that skip or nack a message after its last attempt.
         *
         * @return a copy with one more attribute, whose name begins with {@code outbox.}
         */
        public Settings withLimitedAttempts() {
            Map<String, String> all = new HashMap<>(attributes);
            all.put(LIMITED_ATTEMPTS, "true");
            return new Settings(name, connector, all, maps);
        }

        /**
         * Reads whether a failing message stays unacked during all its attempts, which take minutes, and is then given up.
         * A broker that takes it back earlier makes the attempts begin again.
         *
         * @return {@code false} if a failing message is parked or retried for ever
         */
        public boolean hasLimitedAttempts() {
            return isOn(LIMITED_ATTEMPTS);
        }

        /**
         * Describes consumers that record messages in a database, through the inbox or by parking.
         *
         * @return a copy with one more attribute, whose name begins with {@code outbox.}
         */
        public Settings withSharedState() {
            Map<String, String> all = new HashMap<>(attributes);
            all.put(SHARED_STATE, "true");
            return new Settings(name, connector, all, maps);
        }

        /**
         * Reads whether the consumers record messages in a database that all nodes share. A message that is delivered to
         * every node then takes effect on only one of them.
         *
         * @return {@code false} if they are not {@code @Idempotent} and park nothing
         */
        public boolean hasSharedState() {
            return isOn(SHARED_STATE);
        }

        /**
         * Describes an outgoing channel whose loopback channel has to use a certain connector.
         *
         * @param incomingConnector the application's choice, or the only connector that can serve it
         * @return a copy with one more attribute, whose name begins with {@code outbox.}
         */
        public Settings withLoopbackConnector(String incomingConnector) {
            Map<String, String> all = new HashMap<>(attributes);
            all.put(LOOPBACK_CONNECTOR, incomingConnector);
            return new Settings(name, connector, all, maps);
        }

        /**
         * Reads the connector of an outgoing channel's loopback channel.
         *
         * @return empty if the binding chooses it
         */
        public Optional<String> loopbackConnector() {
            return Optional.ofNullable(attributes.get(LOOPBACK_CONNECTOR));
        }

        /**
         * Reads a boolean attribute as MicroProfile Config does.
         *
         * @param attribute a bare name
         * @return whether it is set to {@code true} or another spelling of it
         */
        public boolean isOn(String attribute) {
            return Quantities.isTrue(attributes.getOrDefault(attribute, ""));
        }
    }

    /**
     * Selects this binding for a channel.
     *
     * @param connector the channel's {@code connector} attribute
     * @return whether this binding handles that connector
     */
    boolean supports(String connector);

    /**
     * Supplies attributes that the application's own override.
     *
     * @param incoming the channel
     * @param group names the channel's consumers; the same on every node and after a restart
     * @return values by bare name
     */
    Map<String, String> defaults(Settings incoming, String group);

    /**
     * Supplies attributes that override the application's own, because those would lose events.
     *
     * @param incoming the channel, without defaults
     * @return values by bare name; none by default
     */
    default Map<String, String> overrides(Settings incoming) {
        return Map.of();
    }

    /**
     * Lists what the log is to warn of at deployment, such as overridden attributes.
     *
     * @param incoming the channel, without defaults
     * @return texts with the cause and the fix, which follow "For the consumers of channel 'orders', "; none by default
     */
    default List<String> warnings(Settings incoming) {
        return List.of();
    }

    /**
     * Decides whether a method that takes an application's class needs the outbox to deserialize for it.
     *
     * @param incoming the channel
     * @return {@code true} if the connector delivers only bytes or text
     */
    boolean deliversRawPayloads(Settings incoming);

    /**
     * Derives an incoming channel on which the application receives what it publishes.
     *
     * @param outgoing a channel of the outbox
     * @return the incoming channel's attributes; empty, the default, if it would take messages from other receivers
     */
    default Optional<Map<String, String>> loopback(Settings outgoing) {
        return Optional.empty();
    }

    /**
     * Completes a loopback channel for which {@link #loopback} is empty. Called only if that channel is enabled and has no
     * {@code connector} attribute, so that the deployment would otherwise fail.
     *
     * @param outgoing a channel of the outbox
     * @param configured the attributes that the application has set on the loopback channel, which override the result
     * @return the incoming channel's attributes, including {@code connector}; empty, the default, if they cannot be derived
     */
    default Optional<Map<String, String>> completeLoopback(Settings outgoing, Map<String, String> configured) {
        return Optional.empty();
    }

    /**
     * Tests whether a loopback channel that {@link #completeLoopback} has completed reads a queue that the application has not
     * named for it. It would take messages from the queue's other readers, so the deployment is refused or logs a warning.
     *
     * @param inherited the result of {@code completeLoopback}
     * @param configured the attributes that the application has set on the loopback channel
     * @return the inherited attribute that names the queue; empty, the default, if there is no such queue
     */
    default Optional<String> inheritedQueue(Map<String, String> inherited, Map<String, String> configured) {
        return Optional.empty();
    }

    /**
     * Offers to run the channel's own deserializer outside the connector. Called, perhaps several times, for channels whose
     * consumers take generated classes.
     *
     * @param incoming the channel, as the application has configured it
     * @return empty, the default, if the channel has no such deserializer
     */
    default Optional<RecordDeserializer.Setup> deserializer(Settings incoming) {
        return Optional.empty();
    }
}
