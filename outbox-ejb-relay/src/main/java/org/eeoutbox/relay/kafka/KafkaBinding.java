package org.eeoutbox.relay.kafka;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.DestinationTemplate;
import org.eeoutbox.spi.broker.KnownAttributes;

/**
 * Validates the channels of connectors that take a {@code ProducerRecord}: SmallRye's and Open Liberty's.
 *
 * <p>SmallRye's channels get enough {@code max-inflight-messages} for all of the relay's workers, and no tracing, since the relay
 * traces sends itself. An OAuth login without a JWKS endpoint gets {@code ClientJwtValidator}, so that the WAR needs no jose4j.
 */
public final class KafkaBinding implements BrokerBinding {

    private static final String BYTES = "org.apache.kafka.common.serialization.ByteArraySerializer";
    private static final String STRINGS = "org.apache.kafka.common.serialization.StringSerializer";
    private static final String ONE_PARTITION = "an aggregate's events need one partition";
    private static final String REQUESTS = "max.in.flight.requests.per.connection";
    private static final long LONGEST_BLOCK_MS = 5_000;
    private static final int MIN_WINDOW = 10_000;

    private final Supplier<ClientVersion> client;

    /** For the service loader, which also runs in applications without Kafka's client. */
    public KafkaBinding() {
        this(ClientVersion::loaded);
    }

    KafkaBinding(Supplier<ClientVersion> client) {
        this.client = client;
    }

    @Override
    public String name() {
        return "Kafka";
    }

    @Override
    public boolean supports(String connector) {
        return connector.toLowerCase(Locale.ROOT).contains("kafka") && !isOwn(connector);
    }

    @Override
    public int priority() {
        return -1;
    }

    @Override
    public Map<String, String> channelDefaults(ChannelAttributes configured) {
        ChannelAttributes channel = withMaps(configured);
        Map<String, String> defaults =
                new HashMap<>(Map.of("value.serializer", BYTES, "acks", "all", "linger.ms", "0"));
        if (isSmallRye(channel)) {
            defaults.put("tracing-enabled", "false");
            defaults.put("max-inflight-messages", Integer.toString(Math.max(MIN_WINDOW, channel.maxInFlight())));
        } else {
            defaults.put("max.block.ms", Long.toString(LONGEST_BLOCK_MS));
            channel.global("kafka.bootstrap.servers").ifPresent(servers -> defaults.put("bootstrap.servers", servers));
        }
        // With Liberty's connector nothing can shrink batches that are too large for the topic.
        if (!isLiberty(channel)
                && channel.value("buffer.memory").isEmpty()
                && channel.value("max.request.size").isEmpty()) {
            defaults.put("batch.size", "131072");
        }
        if (batchesCanChangeTopic(channel)) {
            defaults.put("batch.size", "0");
        }
        if (isOwn(channel.connector())) {
            // The client would retry until its timeout, and then not say which error the broker had given.
            defaults.put("retries", "20");
        }
        if (!topics(channel).isConstant()) {
            // A send to a missing topic blocks the sends to all others for this long.
            defaults.put("max.block.ms", "1000");
        }
        defaults.putAll(loginDefaults(channel::value));
        defaults.replaceAll((attribute, value) -> channel.value(attribute).orElse(value));
        return defaults;
    }

    /** The outbox's own connector closes its producer before an expired batch's buffer can be reused. */
    private boolean batchesCanChangeTopic(ChannelAttributes channel) {
        return !isOwn(channel.connector())
                && !topics(channel).isConstant()
                && client.get().reusesBuffersInFlight();
    }

    /** The default validator of kafka-clients 4.3 only chooses this one, but needs jose4j to load. Version 3 ignores the key. */
    static Map<String, String> loginDefaults(Function<String, Optional<String>> attributes) {
        boolean oauth =
                attributes.apply("sasl.mechanism").filter("OAUTHBEARER"::equals).isPresent();
        return oauth && attributes.apply("sasl.oauthbearer.jwks.endpoint.url").isEmpty()
                ? Map.of(
                        "sasl.oauthbearer.jwt.validator.class",
                        "org.apache.kafka.common.security.oauthbearer.ClientJwtValidator")
                : Map.of();
    }

    private static DestinationTemplate topics(ChannelAttributes channel) {
        String attribute = DestinationTemplate.ATTRIBUTE;
        Optional<String> topic = channel.value("topic");
        channel.check(
                "topic", !topic.orElse("").contains("{"), "a plain name; put placeholders into '" + attribute + "'");
        DestinationTemplate topics = DestinationTemplate.of(channel, attribute, topic.orElse(channel.channel()));
        if (channel.value(attribute).isPresent()) {
            // Liberty's connector would prefer it to each record's topic.
            channel.check("topic", topic.isEmpty(), "unset, since '" + attribute + "' names the topics");
            channel.check(
                    attribute,
                    topics.fixedText().matches("[A-Za-z0-9._-]{0,249}"),
                    "a topic name: up to 249 ASCII letters, digits, dots, underscores and hyphens");
        }
        return topics;
    }

    /** A connector of this project brings a binding that builds on this one. */
    static boolean isOwn(String connector) {
        return connector.startsWith("outbox-");
    }

    /** Whether a serializer or deserializer is not one of Kafka's own, which convert plain values. */
    static boolean isCustom(String className) {
        return !className.startsWith("org.apache.kafka.common.serialization.");
    }

    private static boolean isSmallRye(ChannelAttributes channel) {
        return !isLiberty(channel) && !isOwn(channel.connector());
    }

    private static boolean isLiberty(ChannelAttributes channel) {
        return channel.connector().contains("liberty");
    }

    private static ChannelAttributes withMaps(ChannelAttributes channel) {
        String map = channel.value("kafka-configuration").orElse(channel.channel());
        return isSmallRye(channel) ? channel.withMap(map).withMap("default-kafka-broker") : channel;
    }

    @Override
    public Optional<KnownAttributes> knownAttributes(String connector, Map<String, String> configured) {
        return Optional.of(KafkaAttributes.of(connector, configured));
    }

    @Override
    public BoundChannel bind(ChannelAttributes configured) {
        boolean smallRye = isSmallRye(configured);
        ChannelAttributes channel = withMaps(configured);
        if (!isOwn(channel.connector())
                || !isCustom(channel.value("value.serializer").orElse(BYTES))) {
            String reason = "payloads are bytes; a schema registry's serializer needs the connector outbox-kafka";
            channel.require("value.serializer", "", reason, BYTES);
        }
        channel.require("key.serializer", STRINGS, "keys are aggregate ids", STRINGS);
        // SmallRye overrides the client's default with 1, which silently switches idempotence off too.
        channel.require("acks", smallRye ? "1" : "all", "anything else loses acked events", "all", "-1");
        checkProducer(channel);
        if (batchesCanChangeTopic(channel)) {
            channel.check(
                    "batch.size",
                    channel.number("batch.size").equals(Optional.of(0L)),
                    "0 with a destination template, since kafka-clients "
                            + client.get().text()
                            + " can write a batch to the wrong topic (KAFKA-19012). To keep batches, use the connector"
                            + " outbox-kafka, or kafka-clients 3.9.2, 4.0.2, 4.1.2 or a later fix");
        }
        channel.value(JaasSyntax.ATTRIBUTE)
                .ifPresent(text -> JaasSyntax.check(text, channel.describe(JaasSyntax.ATTRIBUTE)));
        Optional<String> servers =
                channel.value("bootstrap.servers").or(() -> channel.global("kafka.bootstrap.servers"));
        if (servers.isEmpty()) {
            channel.warn("bootstrap.servers", "not set: the connector looks for Kafka at localhost:9092.");
        }
        warnOfLinger(channel);
        if (smallRye) {
            warnOfSmallRye(channel);
        } else if (isLiberty(channel)) {
            warnOfLiberty(channel);
        }
        return new KafkaChannel(channel, topics(channel), servers.orElse(""));
    }

    private static void checkProducer(ChannelAttributes channel) {
        channel.require("enable.idempotence", "true", "without it retries duplicate and reorder events", "true");
        channel.require(
                "waitForWriteCompletion",
                "true",
                "otherwise events count as published before the broker's ack",
                "true");
        channel.require("partitioner.ignore.keys", "false", ONE_PARTITION, "false");
        boolean ignoresKeys =
                channel.value("partitioner.class").orElse("").matches(".*[.](RoundRobin|UniformSticky)Partitioner");
        channel.check("partitioner.class", !ignoresKeys, "a key-based partitioner: " + ONE_PARTITION);
        channel.check(
                "retries",
                channel.number("retries").orElse(1L) > 0,
                "above 0, or not set: 0 disables the producer's idempotence");
        channel.check(
                REQUESTS,
                channel.number(REQUESTS).orElse(5L) <= 5,
                "5 or less, or not set: more disables the producer's idempotence");
        channel.check(
                "transactional.id",
                channel.value("transactional.id").isEmpty(),
                "unset for this channel: the relay begins no Kafka transaction, so every send would fail");
    }

    private static void warnOfLinger(ChannelAttributes channel) {
        long linger = channel.number("linger.ms").orElseGet(KafkaChannel::defaultLingerMs);
        if (linger > 0) {
            String value = linger + (channel.value("linger.ms").isEmpty() ? " by default" : "");
            channel.warn("linger.ms", value + ": it delays each event of an aggregate in turn; set it to 0.");
        }
    }

    private static void warnOfSmallRye(ChannelAttributes channel) {
        long retries = channel.number("retries").orElse(Long.MAX_VALUE);
        if (retries < Integer.MAX_VALUE) {
            channel.warn("retries", retries + ": SmallRye then retries beyond the relay's send timeout; remove it.");
        }
        if (Boolean.parseBoolean(channel.value("tracing-enabled").orElse("false"))) {
            channel.warn("tracing-enabled", "true: the connector adds a second 'traceparent'; set it to false.");
        }
        long window = channel.number("max-inflight-messages").orElse(1024L);
        if (window > 0 && window < channel.maxInFlight()) {
            channel.warn(
                    "max-inflight-messages",
                    window + ", less than 'outbox.relay.batch-size' times 'outbox.relay.workers' ("
                            + channel.maxInFlight() + "): events wait inside the connector; set it to at least that.");
        }
    }

    private static void warnOfLiberty(ChannelAttributes channel) {
        long block = channel.number("max.block.ms").orElse(60_000L);
        if (block > LONGEST_BLOCK_MS) {
            channel.warn(
                    "max.block.ms",
                    block + ": during an outage this connector blocks the relay for that long, which loses its"
                            + " database connection; set it to " + LONGEST_BLOCK_MS + " or less.");
        }
    }
}
