package org.eeoutbox.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.KafkaHostVerification;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.support.AttributeReader;
import org.jspecify.annotations.Nullable;

/** The validated attributes of an incoming channel. Immutable; not a record, whose {@code toString} would show passwords. */
final class ReceiverSettings extends AttributeReader {

    /** What follows a nack. The names are those of {@code smallrye-kafka}. */
    enum FailureStrategy {
        FAIL,
        IGNORE,
        DEAD_LETTER_QUEUE
    }

    static final String DEAD_LETTER_PREFIX = "dead-letter-queue.";

    static final String OFFSET_RESET = "auto.offset.reset";

    private static final String GROUP = "group.id";
    private static final String AUTO_COMMIT = "enable.auto.commit";
    private static final String COMMIT_STRATEGY = "commit-strategy";
    private static final Set<String> OWN = Set.of(
            ConnectorFactory.CHANNEL_NAME_ATTRIBUTE,
            "connector",
            "topic",
            "topics",
            "pattern",
            "failure-strategy",
            COMMIT_STRATEGY);

    /** Without them the channel would connect elsewhere or read other records. */
    private static final List<String> UNSUPPORTED =
            List.of("kafka-configuration", "wildfly.elytron.ssl.context", "assign-seek");

    private static final List<String> IGNORED = List.of(
            "consumer-rebalance-listener.name",
            "fail-on-deserialization-failure",
            "key-deserialization-failure-handler",
            "value-deserialization-failure-handler",
            "partitions");

    private final String channel;
    private final String loginAdvice;
    private final List<String> topics;
    private final @Nullable Pattern pattern;
    private final FailureStrategy failureStrategy;
    private final Map<String, Object> properties;
    private final Map<String, Object> parsed;

    /** The servers are those to use if the channel names none. */
    ReceiverSettings(Config config, String defaultServers) {
        super(attribute -> config.getOptionalValue(attribute, String.class));
        channel = config.getValue(ConnectorFactory.CHANNEL_NAME_ATTRIBUTE, String.class);
        checkOtherConnectorsAttributes();
        check("topics", text("topics").isEmpty() || text("topic").isEmpty(), "unset, since 'topic' is set");
        topics = text("topics")
                .map(names -> Stream.of(names.split(",", -1)).map(String::strip).toList())
                .orElse(List.of(text("topic").orElse(channel)));
        pattern = flag("pattern", false) ? compilePattern() : null;
        check(
                text("topics").isPresent() ? "topics" : "topic",
                pattern != null || topics.stream().allMatch(topic -> topic.matches("[A-Za-z0-9._-]{1,249}")),
                "made of ASCII letters, digits, dots, underscores and hyphens. List several topics in 'topics', and set"
                        + " 'pattern=true' for a regular expression");
        failureStrategy = readFailureStrategy();
        check(GROUP, group().isPresent() || !commitsOffsets(), "set; only typed consumers have a default");
        warnOfOffsets();
        properties = Map.copyOf(readProperties(config, defaultServers));
        parsed = parse(properties);
        loginAdvice = ConnectionAdvice.forIncomingLogin(channel);
    }

    /** What a channel reads besides the consumer's properties. */
    static Set<String> attributes(Map<String, String> configured) {
        Set<String> names = new HashSet<>(OWN);
        names.addAll(List.of("batch", DEAD_LETTER_PREFIX + "topic"));
        if (configured.values().stream().anyMatch("dead-letter-queue"::equalsIgnoreCase)) {
            // The dead letters' producer also takes its properties without the prefix.
            names.addAll(ProducerConfig.configNames());
        }
        ProducerConfig.configNames().forEach(name -> names.add(DEAD_LETTER_PREFIX + name));
        return names;
    }

    private void checkOtherConnectorsAttributes() {
        UNSUPPORTED.forEach(attribute -> check(
                attribute,
                text(attribute).isEmpty(),
                "unset: only smallrye-kafka reads it, so set the consumer's properties on the channel"));
        check("batch", !flag("batch", false), "false: this connector delivers single records");
        check(
                COMMIT_STRATEGY,
                text(COMMIT_STRATEGY).orElse("ignore").matches("(?i)throttled|latest|ignore"),
                "unset, or 'ignore' to commit no offsets");
        IGNORED.stream()
                .filter(attribute -> text(attribute).isPresent())
                .forEach(attribute -> warn(channel, attribute, "ignored: only smallrye-kafka reads it; remove it."));
    }

    private void warnOfOffsets() {
        if (flag(AUTO_COMMIT, false)) {
            String fix = ignoresCommits()
                    ? "remove it and '" + COMMIT_STRATEGY + "=ignore'. Processed records are committed."
                    : "remove it.";
            warn(channel, AUTO_COMMIT, "ignored: it would commit records that are still unprocessed; " + fix);
        }
        group().filter(group -> !commitsOffsets())
                .ifPresent(group -> warn(
                        channel,
                        COMMIT_STRATEGY,
                        "'ignore', but the nodes in the group '" + group + "' share the partitions, so each sees only"
                                + " a part of the topic. Each reads all of it if the channel has no 'group.id', no"
                                + " @Idempotent method and no 'on-failure=park'."));
        if (group().isPresent() && text(OFFSET_RESET).isEmpty()) {
            warn(
                    channel,
                    OFFSET_RESET,
                    "unset, so a new group skips the records that the topic already has. Set it to 'earliest' to read"
                            + " them, or to 'latest'.");
        }
    }

    private Pattern compilePattern() {
        check("topics", text("topics").isEmpty(), "unset with 'pattern=true'; put the expression into 'topic'");
        try {
            return Pattern.compile(topics.get(0));
        } catch (PatternSyntaxException e) {
            throw invalid("topic", "a regular expression (" + e.getDescription() + ")");
        }
    }

    private FailureStrategy readFailureStrategy() {
        FailureStrategy strategy =
                switch (text("failure-strategy").orElse("fail").toLowerCase(Locale.ROOT)) {
                    case "fail" -> FailureStrategy.FAIL;
                    case "ignore" -> FailureStrategy.IGNORE;
                    case "dead-letter-queue" -> FailureStrategy.DEAD_LETTER_QUEUE;
                    default -> throw invalid("failure-strategy", "'fail', 'ignore' or 'dead-letter-queue'");
                };
        String letters = deadLetterTopic();
        boolean loops = pattern == null
                ? topics.contains(letters)
                : pattern.matcher(letters).matches();
        check(
                DEAD_LETTER_PREFIX + "topic",
                strategy != FailureStrategy.DEAD_LETTER_QUEUE || !loops,
                "a topic that the channel does not read");
        return strategy;
    }

    private Map<String, Object> readProperties(Config config, String defaultServers) {
        Map<String, Object> all = new HashMap<>();
        all.put("bootstrap.servers", defaultServers);
        all.put("client.id", "kafka-consumer-" + channel);
        all.put("isolation.level", "read_committed");
        all.put("auto.commit.interval.ms", "1000");
        // The client decompresses all records of a poll before the connector can count their bytes.
        all.put("max.poll.records", "100");
        all.put("fetch.max.bytes", Long.toString(OwnedPartitions.POLL_BYTES));
        // By default it takes five minutes to find a new partition, or a pattern's new topic.
        all.put("metadata.max.age.ms", "5000");
        all.put(OFFSET_RESET, group().isPresent() ? "latest" : "earliest");
        if (hasClassicProtocol()) {
            // Partitions that stay keep their work. Clients with Kafka's default assignors can share the group.
            all.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
        }
        if (disablesHostVerification()) {
            all.put(KafkaHostVerification.ATTRIBUTE, "");
        }
        // Environment variables may not be listed, and the properties of plug-ins are not known.
        Set<String> names = new HashSet<>(ConsumerConfig.configNames());
        config.getPropertyNames().forEach(names::add);
        names.removeAll(OWN);
        names.forEach(name -> secret(name).ifPresent(value -> all.put(name, value)));
        if (group().isEmpty()) {
            all.keySet().removeIf(name -> name.startsWith("group.") && !name.equals("group.protocol"));
        }
        all.put(AUTO_COMMIT, "false");
        all.put("key.deserializer", ByteArrayDeserializer.class);
        all.put("value.deserializer", ByteArrayDeserializer.class);
        return all;
    }

    /** Reactive Messaging drops the empty value from a channel that has no consumer of the outbox. */
    private boolean disablesHostVerification() {
        Config application = ConfigProvider.getConfig(ApplicationLoader.of(ReceiverSettings.class));
        return Stream.of(MessagingKeys.incoming(channel), MessagingKeys.connector(OutboxKafkaConnector.NAME))
                .anyMatch(prefix ->
                        KafkaHostVerification.isDisabledBy(application, prefix + KafkaHostVerification.ATTRIBUTE));
    }

    private Map<String, Object> parse(Map<String, Object> given) {
        Map<String, Object> literal = new HashMap<>(given);
        // The consumer resolves the references to its config providers.
        literal.entrySet()
                .removeIf(entry -> entry.getValue().toString().contains("${")
                        && !entry.getKey().equals("bootstrap.servers"));
        try {
            Map<String, Object> values = ConsumerConfig.configDef().parse(literal);
            if (given.containsKey("group.protocol")) {
                new ConsumerConfig(literal); // Rejects the other protocol's properties.
            }
            return values;
        } catch (ConfigException e) {
            throw new OutboxConfigurationException(
                    "The Kafka channel '" + channel + "' has an invalid consumer property: " + e.getMessage());
        }
    }

    @Override
    public OutboxConfigurationException invalid(String attribute, String rule) {
        return new OutboxConfigurationException(
                "'" + attribute + "' of the incoming Kafka channel '" + channel + "' must be " + rule + ".");
    }

    String channel() {
        return channel;
    }

    /** Ends the message of a failure to connect or log in; often empty. */
    String loginAdvice() {
        return loginAdvice;
    }

    /** Empty for a view in memory, of which each node reads all partitions. */
    Optional<String> group() {
        return text(GROUP);
    }

    boolean hasClassicProtocol() {
        return text("group.protocol").orElse("classic").equalsIgnoreCase("classic");
    }

    /** Unused if there is a pattern. */
    List<String> topics() {
        return topics;
    }

    Optional<Pattern> pattern() {
        return Optional.ofNullable(pattern);
    }

    /** A view in memory does not, so that each start reads the whole topic. With SmallRye, the client would commit instead. */
    boolean commitsOffsets() {
        return !ignoresCommits() || flag(AUTO_COMMIT, false);
    }

    private boolean ignoresCommits() {
        return text(COMMIT_STRATEGY).filter("ignore"::equalsIgnoreCase).isPresent();
    }

    FailureStrategy failureStrategy() {
        return failureStrategy;
    }

    String deadLetterTopic() {
        return text(DEAD_LETTER_PREFIX + "topic").orElse("dead-letter-topic-" + channel);
    }

    /** The consumer reads bytes, whatever deserializers the channel names. */
    Map<String, Object> properties() {
        return properties;
    }

    /** {@link Positions} applies the channel's reset policy. */
    Map<String, Object> consumerProperties() {
        Map<String, Object> all = new HashMap<>(properties);
        all.put(OFFSET_RESET, "none");
        return all;
    }

    /** A property that has a default, which may come from a config provider. */
    String resolved(String property) {
        boolean refers = String.valueOf(properties.get(property)).contains("${");
        return String.valueOf((refers ? ConfigProviders.resolve(properties) : properties).get(property))
                .strip();
    }

    /** The configured value of a property in milliseconds, or the client's default. */
    Duration millis(String property) {
        return Duration.ofMillis(((Number) Objects.requireNonNull(parsed.get(property))).longValue());
    }
}
