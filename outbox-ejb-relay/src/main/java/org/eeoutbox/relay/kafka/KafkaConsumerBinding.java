package org.eeoutbox.relay.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.host.ApplicationServer;
import org.eeoutbox.spi.broker.ConsumerBinding;
import org.eeoutbox.spi.broker.DestinationTemplate;
import org.eeoutbox.spi.broker.RecordDeserializer;

/**
 * Configures the incoming channels of SmallRye's and Open Liberty's Kafka connectors.
 *
 * <p>For typed consumers, {@code enable.auto.commit=true} is ignored, because it would commit unprocessed events, and a
 * {@code commit-strategy=ignore} beside it becomes {@code throttled}. The application's keys and maps override the defaults for
 * polling and shutdown. With those defaults SmallRye queues up to 60 records, whatever their size, and Liberty holds one poll's
 * records. A rebalance listener that is named after the group is still called beside the outbox's.
 */
public final class KafkaConsumerBinding implements ConsumerBinding {

    private static final String BYTES = "org.apache.kafka.common.serialization.ByteArrayDeserializer";
    private static final String STRINGS = "org.apache.kafka.common.serialization.StringDeserializer";
    private static final String DESERIALIZER = "value.deserializer";
    private static final String MAP = "kafka-configuration";

    /** What a producer and a consumer of one topic have in common. */
    private static final Pattern CONNECTION = Pattern.compile(
            "topic|kafka-configuration|client\\.dns\\.lookup|(bootstrap|security|ssl|sasl|config|wildfly)\\..+"
                    + "|tls-configuration-name|(apicurio|schema\\.registry|(basic|bearer)\\.auth)\\..+");

    /** For the service loader. */
    public KafkaConsumerBinding() {}

    @Override
    public boolean supports(String connector) {
        return connector.toLowerCase(Locale.ROOT).contains("kafka");
    }

    @Override
    public Map<String, String> defaults(Settings incoming, String group) {
        // Also that of the dead letters' producer.
        incoming.attributes().forEach((name, value) -> {
            if (name.endsWith(JaasSyntax.ATTRIBUTE)) {
                JaasSyntax.check(value, "'" + name + "' of the channel '" + incoming.name() + "'");
            }
        });
        Map<String, String> defaults =
                new HashMap<>(Map.of(DESERIALIZER, BYTES, "group.id", group, "auto.offset.reset", "earliest"));
        if (isView(incoming)) {
            defaults.remove("group.id");
        }
        defaults.putAll(KafkaBinding.loginDefaults(
                name -> Optional.ofNullable(incoming.attributes().get(name))));
        ofServer(incoming).ifPresent(server -> defaults.putAll(server.defaults()));
        if (!incoming.connector().contains("liberty") && !KafkaBinding.isOwn(incoming.connector())) {
            // The inbox reads CloudEvents itself; the connector's dead letter of a structured one would lose its body.
            defaults.put("cloud-events", "false");
            // With the default, the first event after a pause can be a second late.
            defaults.put("poll-timeout", "100");
            // Otherwise the connector fails the channel once an event has been retried for a minute.
            defaults.put("throttled.unprocessed-record-max-age.ms", "0");
            if (incoming.isOn("pattern")) {
                // By default it takes five minutes to find a new topic.
                defaults.put("metadata.max.age.ms", "5000");
            }
            for (String map :
                    List.of(incoming.attributes().getOrDefault(MAP, incoming.name()), "default-kafka-broker")) {
                defaults.keySet().removeAll(incoming.maps().apply(map).keySet());
            }
        }
        return defaults;
    }

    /** Each node needs the whole topic for a view in memory, and outbox-kafka reads that if the channel has no group. */
    private static boolean isView(Settings incoming) {
        return KafkaBinding.isOwn(incoming.connector())
                && incoming.attributes().getOrDefault("commit-strategy", "").equalsIgnoreCase("ignore")
                && !incoming.isOn("enable.auto.commit")
                && !incoming.hasSharedState();
    }

    @Override
    public Map<String, String> overrides(Settings incoming) {
        return ofServer(incoming).map(ServerConsumerSettings::overrides).orElse(Map.of());
    }

    @Override
    public List<String> warnings(Settings incoming) {
        return ofServer(incoming).map(ServerConsumerSettings::warnings).orElse(List.of());
    }

    private static Optional<ServerConsumerSettings> ofServer(Settings incoming) {
        return Optional.of(incoming)
                .filter(each -> !KafkaBinding.isOwn(each.connector()))
                .map(ServerConsumerSettings::new);
    }

    @Override
    public boolean deliversRawPayloads(Settings incoming) {
        return Set.of(BYTES, STRINGS).contains(incoming.attributes().getOrDefault(DESERIALIZER, BYTES));
    }

    @Override
    public Optional<RecordDeserializer.Setup> deserializer(Settings incoming) {
        Map<String, Object> properties = new HashMap<>(incoming.maps().apply("default-kafka-broker"));
        properties.putAll(incoming.maps().apply(incoming.attributes().getOrDefault(MAP, incoming.name())));
        properties.putAll(incoming.attributes());
        return Optional.ofNullable(incoming.attributes().get(DESERIALIZER))
                .filter(KafkaBinding::isCustom)
                .map(name -> new RecordDeserializer.Setup(
                        Map.of(DESERIALIZER, BYTES),
                        KafkaRecordDeserializer.factory(incoming.name(), name, properties)));
    }

    @Override
    public Optional<Map<String, String>> loopback(Settings outgoing) {
        Map<String, String> incoming = new HashMap<>(outgoing.attributes());
        incoming.keySet().removeIf(CONNECTION.asMatchPredicate().negate());
        String connector = outgoing.loopbackConnector()
                .filter(KafkaBinding::isOwn)
                .orElseGet(() -> incomingConnector(outgoing.connector()));
        incoming.put("connector", connector);
        incoming.putIfAbsent("topic", outgoing.name());
        // Apicurio and Confluent both name their pairs like this.
        Optional.ofNullable(outgoing.attributes().get("value.serializer"))
                .filter(KafkaBinding::isCustom)
                .ifPresent(name -> incoming.put(DESERIALIZER, name.replaceFirst("Serializer$", "Deserializer")));
        if (!outgoing.maps().apply(outgoing.name()).isEmpty()) {
            incoming.putIfAbsent(MAP, outgoing.name());
        }
        // An environment variable is listed with dots.
        String template = outgoing.attributes()
                .getOrDefault(
                        DestinationTemplate.ATTRIBUTE, outgoing.attributes().get("destination.template"));
        if (template != null) {
            DestinationTemplate topics = parse(template);
            if (topics.isConstant()) {
                incoming.put("topic", template);
            } else if (template.startsWith("{") || connector.contains("liberty")) {
                // Without a prefix a pattern matches dead letters and others' topics. Liberty has no patterns.
                return Optional.empty();
            } else {
                incoming.putAll(Map.of("topic", topics.regex(), "pattern", "true"));
            }
        }
        return Optional.of(incoming);
    }

    /** Where the application has the server's connector, that has always read what outbox-kafka publishes. */
    private static String incomingConnector(String outgoing) {
        if (!KafkaBinding.isOwn(outgoing)) {
            return outgoing;
        }
        return ApplicationServer.LIBERTY.isCurrent() ? "liberty-kafka" : "smallrye-kafka";
    }

    private static DestinationTemplate parse(String template) {
        try {
            return DestinationTemplate.parse(template);
        } catch (IllegalArgumentException e) {
            throw new OutboxConfigurationException(String.valueOf(e.getMessage()));
        }
    }
}
