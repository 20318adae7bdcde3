package org.eeoutbox.internal.config;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.Channels;

/**
 * Every {@code outbox.*} key, with its default and its range as a user would write them. The default is empty if there is
 * none, or if it follows from other settings. {@code ConfigurationPageTest} keeps the manual equal to this table.
 */
public enum Setting {
    /** The CloudEvents source of this application's events. */
    SOURCE("outbox.source", "/outbox"),
    /** The channel of an event that names none. */
    DEFAULT_CHANNEL(Channels.DEFAULT_CHANNEL_KEY, Channels.DEFAULT_CHANNEL),
    /** Channels that no event class names. */
    CHANNELS(Channels.CHANNELS_KEY, ""),
    /** The classes and packages of a shared jar whose events the application does not fire. */
    NEVER_FIRED("outbox.never-fired", ""),
    /** How events are written. */
    CAPTURE("outbox.capture", "entity"),
    /** The largest payload that can be fired. */
    PAYLOAD_MAX_BYTES("outbox.payload.max-bytes", "1MB", "1", "2147483647"),
    /** Whether the checks of event classes are strict. */
    PAYLOAD_STRICT("outbox.payload.strict", "true"),
    /** Whether a consumer's class that cannot be read correctly fails the deployment. */
    PAYLOAD_STRICT_CONSUMERS("outbox.payload.strict-consumers", "true"),
    /** The classes whose mapping by JSON-B is meant, although it differs from that by Jackson. */
    PAYLOAD_ACCEPTED_CLASSES("outbox.payload.accepted-classes", ""),
    /** The keys that encrypt payloads. */
    PAYLOAD_KEYS(AesGcmProtector.KEYS_KEY, ""),
    /** Whether one sensitive subclass of a sealed type has the others encrypted too. */
    PAYLOAD_ENCRYPT_SIBLINGS("outbox.payload.encrypt-siblings", "true"),
    /** Whether channels that use {@code kafka.bootstrap.servers} take their login and TLS from {@code kafka.*} too. */
    KAFKA_SHARED_LOGIN("outbox.kafka.shared-login", "false"),
    /** Whether a messaging key without effect fails the deployment. */
    MESSAGING_STRICT("outbox.messaging.strict", "false"),

    /** Whether a group, queue or subscription may be named after the consumers. */
    MESSAGING_DERIVED_NAMES("outbox.messaging.derived-names", "false"),
    /** Whether the test kit parks without being asked to. */
    TESTING_PARKING("outbox.testing.parking", "true"),
    /** The server on which the test kit creates its databases, instead of using H2. */
    TESTING_DATABASE_URL("outbox.testing.database.url", ""),
    /** The test kit's user on that server. */
    TESTING_DATABASE_USER("outbox.testing.database.user", ""),
    /** That user's password. */
    TESTING_DATABASE_PASSWORD("outbox.testing.database.password", ""),
    /** What the start does about the tables. */
    SCHEMA("outbox.schema", "validate"),
    /** The database schema of the tables. */
    TABLE_SCHEMA("outbox.table.schema", ""),
    /** The beginning of the tables' names. */
    TABLE_PREFIX("outbox.table.prefix", "outbox_"),
    /** The number of shards of each channel. */
    SHARDS("outbox.shards", "8", "1", "256"),
    /** How long the history is kept. */
    RETENTION("outbox.retention", "1d"),
    /** How long an idle aggregate's counter is kept. */
    AGGREGATE_RETENTION("outbox.aggregate.retention", "90d", "1h", "36500d"),
    /** How long audit entries are kept. */
    AUDIT_RETENTION("outbox.audit.retention", "365d"),

    /** Whether and how this node relays. */
    RELAY(RelayMode.KEY, "polling"),
    /** The relay's own data source. */
    RELAY_DATASOURCE("outbox.relay.datasource", ""),
    /** The relay's threads. */
    RELAY_WORKERS("outbox.relay.workers", "2", "1", "16"),
    /** Whether the relay yields to business transactions. */
    RELAY_THROTTLE("outbox.relay.throttle", "true"),
    /** The share of the time for backlogs while other clients write. */
    RELAY_BACKLOG_SHARE("outbox.relay.backlog-share", "off", "1%", "100%"),
    /** The interval of the relay's timer. */
    RELAY_HEARTBEAT("outbox.relay.heartbeat", "1s", "100ms", "1min"),
    /** How often an idle store is polled. */
    RELAY_IDLE_POLL("outbox.relay.idle-poll", "", "100ms", "10min"),
    /** The most events in a claim. Without it, a lone shard may take more than the others. */
    RELAY_BATCH_SIZE("outbox.relay.batch-size", "", "1", "10000"),
    /** The most bytes in a claim. */
    RELAY_BATCH_BYTES("outbox.relay.batch-bytes", "8MiB", "1", "1GiB"),
    /** How long a claim holds its shard. */
    RELAY_MAX_HOLD("outbox.relay.max-hold", "5s", "1s", "1min"),
    /** How long a send waits for its ack. */
    RELAY_SEND_TIMEOUT("outbox.relay.send-timeout", "", "1ms", "1d"),
    /** How long a stop waits for acks. */
    RELAY_STOP_GRACE("outbox.relay.stop-grace", "10s", "0s", "10min"),
    /** The first delay after a channel or the database has failed. */
    RELAY_MIN_DELAY("outbox.relay.retry.min-delay", "100ms", "1ms", "1min"),
    /** The longest of those delays. */
    RELAY_MAX_DELAY("outbox.relay.retry.max-delay", "5s", "1ms", "1h"),
    /** The attempts before an event is quarantined. */
    ATTEMPTS_MAX("outbox.attempts.max", "10", "1", "1000"),
    /** The delay before an event's second attempt. */
    ATTEMPTS_MIN_DELAY("outbox.attempts.min-delay", "1s", "1ms", "1d"),
    /** The longest delay between its attempts. */
    ATTEMPTS_MAX_DELAY("outbox.attempts.max-delay", "5min", "1ms", "1d"),

    /** A channel's message format. */
    CHANNEL_FORMAT("outbox.channel.<name>.format", ""),
    /** Whether an aggregate waits for its quarantined event. */
    CHANNEL_ON_QUARANTINE("outbox.channel.<name>.on-quarantine", "hold"),
    /** A channel's limit of events per second. */
    CHANNEL_MAX_RATE("outbox.channel.<name>.max-rate", "off", "1", "1000000"),
    /** The percentage of a channel that is rolled out. */
    CHANNEL_ROLLOUT("outbox.channel.<name>.rollout", "100", "0", "100"),

    /** A consumer's own {@link #ATTEMPTS_MAX}. */
    CONSUMER_ATTEMPTS_MAX("outbox.consumer.<channel>.attempts.max", "400", "1", "1000"),
    /** A consumer's own {@link #ATTEMPTS_MIN_DELAY}. */
    CONSUMER_MIN_DELAY("outbox.consumer.<channel>.attempts.min-delay", "", "1ms", "1d"),
    /** A consumer's own {@link #ATTEMPTS_MAX_DELAY}. */
    CONSUMER_MAX_DELAY("outbox.consumer.<channel>.attempts.max-delay", "", "1ms", "1d"),
    /** The exceptions that are not retried. */
    CONSUMER_PERMANENT_FAILURES("outbox.consumer.<channel>.permanent-failures", ""),
    /** The exceptions that wait without using an attempt. */
    CONSUMER_RETRY_AFTER("outbox.consumer.<channel>.retry-after", ""),
    /** When a consumer whose calls succeed is diverted. */
    CONSUMER_PARK_SLOWER_THAN("outbox.consumer.<channel>.park-slower-than", "off", "10ms", "1d"),
    /** Whether an outage uses no attempts. */
    CONSUMER_CIRCUIT_BREAKER("outbox.consumer.<channel>.circuit-breaker", "true"),
    /** What becomes of a failed event. */
    CONSUMER_ON_FAILURE("outbox.consumer.<channel>.on-failure", "park"),
    /** The calls that run at once. */
    CONSUMER_CONCURRENCY("outbox.consumer.<channel>.concurrency", "1", "1", "256"),
    /** The most events in one transaction. */
    CONSUMER_BATCH_SIZE("outbox.consumer.<channel>.batch-size", "1", "1", "1000"),
    /** When a call counts as slow. */
    CONSUMER_SLOW_AFTER("outbox.consumer.<channel>.slow-after", "5s", "10ms", "1d"),
    /** The threads that replace those of slow calls. */
    CONSUMER_SPARE_THREADS("outbox.consumer.<channel>.spare-threads", "8", "0", "256"),
    /** When a call is interrupted. */
    CONSUMER_TIMEOUT("outbox.consumer.<channel>.timeout", "1min", "10ms", "1d"),
    /** What follows from a caught SQL error. */
    CONSUMER_ABORTED_TRANSACTION("outbox.consumer.<channel>.aborted-transaction", "fail"),
    /** What becomes of an event that no method takes. */
    CONSUMER_UNKNOWN_TYPES("outbox.consumer.<channel>.unknown-types", "auto"),
    /** The header with another producer's event id. */
    CONSUMER_ID_HEADER("outbox.consumer.<channel>.id-header", ""),
    /** The header with another producer's event type. */
    CONSUMER_TYPE_HEADER("outbox.consumer.<channel>.type-header", ""),
    /** Whether Kafka Connect's JSON is unwrapped. */
    CONSUMER_CONNECT_JSON("outbox.consumer.<channel>.connect-json", ""),

    /** How long the inbox keeps a key. */
    INBOX_RETENTION("outbox.inbox.retention", "14d"),
    /** How late a broker may redeliver. */
    INBOX_REDELIVERY_HORIZON("outbox.inbox.redelivery-horizon", "0"),
    /** One consumer's own {@link #CONSUMER_ABORTED_TRANSACTION}. */
    INBOX_ABORTED_TRANSACTION("outbox.inbox.<consumer>.aborted-transaction", ""),
    /** What follows from an event that is out of order. */
    INBOX_ORDER("outbox.inbox.<consumer>.order", "warn"),
    /** The second data sources that a consumer may write to on Payara. */
    PAYARA_AUTO_COMMIT("outbox.payara.auto-commit", ""),

    /** Whether a failing channel ends readiness. */
    HEALTH_CHANNELS("outbox.health.channels", "report"),
    /** The age at which health reports a backlog. */
    HEALTH_MAX_AGE("outbox.health.max-age", "10min", "0s", "365d"),
    /** How often health probes the database. */
    HEALTH_PROBE_INTERVAL("outbox.health.probe-interval", "5s", "0s", "1h"),
    /** Whether a log message about an event names its aggregate. */
    LOG_AGGREGATE_ID("outbox.log.aggregate-id", "false"),

    /** The replication slot of an external relay. */
    EXTERNAL_SLOT("outbox.external.slot", ""),
    /** The publication of an external relay. */
    EXTERNAL_PUBLICATION("outbox.external.publication", "dbz_publication"),

    /** The database of the resource adapter, which cannot share this class and has its own defaults. */
    CDC_URL("outbox.cdc.url", ""),
    /** The adapter's database user. */
    CDC_USER("outbox.cdc.user", ""),
    /** The adapter's password. */
    CDC_PASSWORD("outbox.cdc.password", ""),
    /** The adapter's replication slot. */
    CDC_SLOT("outbox.cdc.slot", ""),
    /** The adapter's publication. */
    CDC_PUBLICATION("outbox.cdc.publication", ""),
    /** Whether the adapter creates its slot and publication. */
    CDC_CREATE("outbox.cdc.create", ""),
    /** How often the adapter checks them. */
    CDC_CHECK_INTERVAL("outbox.cdc.check-interval", "");

    /** Stands for the channel in a {@linkplain #general general} key. */
    public static final String ALL_CHANNELS = "";

    private static final Pattern NAME = Pattern.compile("<\\w+>\\.");

    private final String key;
    private final String fallback;
    private final String min;
    private final String max;

    Setting(String key, String fallback) {
        this(key, fallback, "", "");
    }

    Setting(String key, String fallback, String min, String max) {
        this.key = key;
        this.fallback = fallback;
        this.min = min;
        this.max = max;
    }

    /**
     * Finds settings by the beginning of their keys.
     *
     * @param prefix such as {@code outbox.consumer.<}
     * @return in the order of this table
     */
    public static List<Setting> below(String prefix) {
        return Stream.of(values()).filter(each -> each.key.startsWith(prefix)).toList();
    }

    /**
     * Lists the consumers' settings that also have a key without a channel, for the whole application. The others
     * describe one producer's messages, or let a call lose its writes.
     *
     * @return in the order of this table
     */
    public static List<Setting> general() {
        List<Setting> ofOneChannel =
                List.of(CONSUMER_ABORTED_TRANSACTION, CONSUMER_ID_HEADER, CONSUMER_TYPE_HEADER, CONSUMER_CONNECT_JSON);
        return below("outbox.consumer.<").stream()
                .filter(each -> !ofOneChannel.contains(each))
                .toList();
    }

    /**
     * The key as the manual writes it.
     *
     * @return with a placeholder where a channel or a consumer is named
     */
    public String key() {
        return key;
    }

    /**
     * The key for one channel or consumer.
     *
     * @param name of the channel or consumer, or {@link #ALL_CHANNELS}
     * @return without a placeholder
     */
    public String key(String name) {
        return NAME.matcher(key).replaceFirst(Matcher.quoteReplacement(name.isEmpty() ? "" : name + "."));
    }

    /**
     * The default.
     *
     * @return empty if there is none
     */
    public String fallback() {
        return fallback;
    }

    /**
     * The smallest valid value.
     *
     * @return empty if there is no range
     */
    public String min() {
        return min;
    }

    /**
     * The largest valid value.
     *
     * @return empty if there is no range
     */
    public String max() {
        return max;
    }

    /**
     * Recognises a key or an environment variable.
     *
     * @param candidate any key
     * @return whether it is this setting's
     */
    public boolean matches(ConfigKey candidate) {
        return candidate.matches(key("*"));
    }

    /**
     * Finds the channel or consumer that a key names.
     *
     * @param candidate any key
     * @return empty if the key is not this setting's
     */
    public Optional<String> nameIn(String candidate) {
        int start = key.indexOf('<');
        String suffix = key.substring(key.indexOf('>') + 1);
        int end = candidate.length() - suffix.length();
        return start > 0 && end > start && candidate.startsWith(key.substring(0, start)) && candidate.endsWith(suffix)
                ? Optional.of(candidate.substring(start, end))
                : Optional.empty();
    }
}
