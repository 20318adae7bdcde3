package org.eeoutbox.kafka;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.support.AttributeReader;
import org.eeoutbox.spi.broker.DestinationTemplate;

/**
 * The producer properties of one channel. Immutable; not a record, whose {@code toString} would show passwords.
 *
 * <p>Pipelining relies on one request in flight, so {@code max.in.flight.requests.per.connection} is always 1. When the client's
 * retries are used up, the relay sends the event again with a new producer, which can duplicate it.
 */
final class ProducerSettings {

    static final String REQUESTS = ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;

    private final String channel;
    private final String loginAdvice;
    private final Map<String, Object> properties;
    private final Map<String, Object> parsed;

    private ProducerSettings(String channel, Map<String, Object> properties, String loginAdvice) {
        this.loginAdvice = loginAdvice;
        this.channel = channel;
        this.properties = Map.copyOf(properties);
        Map<String, Object> literal = new HashMap<>(properties);
        // The producer resolves the references to its config providers.
        literal.entrySet()
                .removeIf(entry -> entry.getValue().toString().contains("${")
                        && !entry.getKey().equals("bootstrap.servers"));
        try {
            this.parsed = ProducerConfig.configDef().parse(literal);
        } catch (ConfigException e) {
            throw new OutboxConfigurationException(
                    "The Kafka channel '" + channel + "' has an invalid producer property: " + e.getMessage());
        }
    }

    static ProducerSettings of(Config config) {
        String channel = config.getValue(ConnectorFactory.CHANNEL_NAME_ATTRIBUTE, String.class);
        Map<String, Object> properties =
                new HashMap<>(Map.of("bootstrap.servers", "localhost:9092", "client.id", "kafka-producer-" + channel));
        // Environment variables may not be listed, and the properties of plug-ins are not known.
        Set<String> names = new HashSet<>(ProducerConfig.configNames());
        config.getPropertyNames().forEach(names::add);
        names.removeAll(
                Set.of(ConnectorFactory.CHANNEL_NAME_ATTRIBUTE, "connector", "topic", DestinationTemplate.ATTRIBUTE));
        for (String name : names) {
            config.getOptionalValue(name, String.class).ifPresent(value -> properties.put(name, value));
        }
        if (properties.containsKey("config.providers")
                && properties.values().stream()
                        .noneMatch(value -> value.toString().contains("${"))) {
            AttributeReader.warn(
                    channel,
                    "config.providers",
                    "set, but no property refers to a provider. MicroProfile Config expands"
                            + " ${provider:path:key} itself, so write \\\\${provider:path:key} in a properties file.");
        }
        properties.put("key.serializer", StringSerializer.class);
        properties.put("value.serializer", ByteArraySerializer.class);
        properties.put("acks", "all");
        properties.put("enable.idempotence", "true");
        properties.put(REQUESTS, "1");
        return new ProducerSettings(channel, properties, ConnectionAdvice.forOutgoingLogin(channel));
    }

    ProducerSettings with(Map<String, String> overrides) {
        Map<String, Object> changed = new HashMap<>(properties);
        changed.putAll(overrides);
        return new ProducerSettings(channel, changed, loginAdvice);
    }

    String channel() {
        return channel;
    }

    /** Ends the message of a failure to connect or log in; often empty. */
    String loginAdvice() {
        return loginAdvice;
    }

    Map<String, Object> properties() {
        return properties;
    }

    /** The configured value, or the client's default. */
    long number(String property) {
        return ((Number) Objects.requireNonNull(parsed.get(property))).longValue();
    }
}
