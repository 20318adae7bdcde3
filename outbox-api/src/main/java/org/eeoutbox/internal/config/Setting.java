package org.eeoutbox.internal.config;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.KnownKeys;
import org.eeoutbox.spi.RelayMode;

/**
 * Every {@code outbox.*} key, with its default and its range as a user would write them. The default is empty if there is
 * none, or if it follows from other settings. {@code ConfigurationPageTest} keeps the manual equal to this table.
 */
public enum Setting {
    SOURCE("outbox.source", "/outbox"),
    DEFAULT_CHANNEL(Channels.DEFAULT_CHANNEL_KEY, Channels.DEFAULT_CHANNEL),
    CHANNELS(Channels.CHANNELS_KEY, ""),
    CAPTURE("outbox.capture", "entity"),
    PAYLOAD_MAX_BYTES("outbox.payload.max-bytes", "1MB", "1", "2147483647"),
    PAYLOAD_STRICT("outbox.payload.strict", "false"),
    PAYLOAD_KEYS(AesGcmProtector.KEYS_KEY, ""),
    MESSAGING_STRICT("outbox.messaging.strict", "false"),

    SCHEMA("outbox.schema", "validate"),
    TABLE_SCHEMA("outbox.table.schema", ""),
    TABLE_PREFIX("outbox.table.prefix", "outbox_"),
    SHARDS("outbox.shards", "8", "1", "256"),
    RETENTION("outbox.retention", "1d"),
    AGGREGATE_RETENTION("outbox.aggregate.retention", "", "1h", "36500d"),
    AUDIT_RETENTION("outbox.audit.retention", "365d"),

    RELAY(RelayMode.KEY, "polling"),
    RELAY_DATASOURCE("outbox.relay.datasource", ""),
    RELAY_WORKERS("outbox.relay.workers", "2", "1", "16"),
    RELAY_THROTTLE("outbox.relay.throttle", "true"),
    RELAY_HEARTBEAT("outbox.relay.heartbeat", "1s", "100ms", "1min"),
    RELAY_IDLE_POLL("outbox.relay.idle-poll", "", "100ms", "10min"),
    RELAY_BATCH_SIZE("outbox.relay.batch-size", "1000", "1", "10000"),
    RELAY_BATCH_BYTES("outbox.relay.batch-bytes", "8MiB", "1", "1GiB"),
    RELAY_MAX_HOLD("outbox.relay.max-hold", "5s", "1s", "1min"),
    RELAY_SEND_TIMEOUT("outbox.relay.send-timeout", "", "1ms", "1d"),
    RELAY_STOP_GRACE("outbox.relay.stop-grace", "10s", "0s", "10min"),
    RELAY_MIN_DELAY("outbox.relay.retry.min-delay", "100ms", "1ms", "1min"),
    RELAY_MAX_DELAY("outbox.relay.retry.max-delay", "5s", "1ms", "1h"),
    ATTEMPTS_MAX("outbox.attempts.max", "10", "1", "1000"),
    ATTEMPTS_MIN_DELAY("outbox.attempts.min-delay", "1s", "1ms", "1d"),
    ATTEMPTS_MAX_DELAY("outbox.attempts.max-delay", "5min", "1ms", "1d"),

    CHANNEL_FORMAT("outbox.channel.<name>.format", ""),
    CHANNEL_ON_QUARANTINE("outbox.channel.<name>.on-quarantine", "hold"),
    CHANNEL_MAX_RATE("outbox.channel.<name>.max-rate", "off", "1", "1000000"),
    CHANNEL_ROLLOUT("outbox.channel.<name>.rollout", "100", "0", "100"),

    CONSUMER_ATTEMPTS_MAX("outbox.consumer.<channel>.attempts.max", "", "1", "1000"),
    CONSUMER_MIN_DELAY("outbox.consumer.<channel>.attempts.min-delay", "", "1ms", "1d"),
    CONSUMER_MAX_DELAY("outbox.consumer.<channel>.attempts.max-delay", "", "1ms", "1d"),
    CONSUMER_PERMANENT_FAILURES("outbox.consumer.<channel>.permanent-failures", ""),
    CONSUMER_RETRY_AFTER("outbox.consumer.<channel>.retry-after", ""),
    CONSUMER_ON_FAILURE("outbox.consumer.<channel>.on-failure", "retry"),
    CONSUMER_CONCURRENCY("outbox.consumer.<channel>.concurrency", "", "1", "256"),
    CONSUMER_BATCH_SIZE("outbox.consumer.<channel>.batch-size", "1", "1", "1000"),
    CONSUMER_SLOW_AFTER("outbox.consumer.<channel>.slow-after", "5s", "10ms", "1d"),
    CONSUMER_SPARE_THREADS("outbox.consumer.<channel>.spare-threads", "8", "0", "256"),
    CONSUMER_TIMEOUT("outbox.consumer.<channel>.timeout", "off", "10ms", "1d"),
    CONSUMER_ABORTED_TRANSACTION("outbox.consumer.<channel>.aborted-transaction", "fail"),
    CONSUMER_UNKNOWN_TYPES("outbox.consumer.<channel>.unknown-types", "auto"),
    CONSUMER_ID_HEADER("outbox.consumer.<channel>.id-header", ""),
    CONSUMER_TYPE_HEADER("outbox.consumer.<channel>.type-header", ""),
    CONSUMER_CONNECT_JSON("outbox.consumer.<channel>.connect-json", ""),

    INBOX_RETENTION("outbox.inbox.retention", "14d"),
    INBOX_REDELIVERY_HORIZON("outbox.inbox.redelivery-horizon", "0"),
    INBOX_ABORTED_TRANSACTION("outbox.inbox.<consumer>.aborted-transaction", ""),
    INBOX_ORDER("outbox.inbox.<consumer>.order", "warn"),
    PAYARA_AUTO_COMMIT("outbox.payara.auto-commit", ""),

    HEALTH_CHANNELS("outbox.health.channels", "report"),
    HEALTH_MAX_AGE("outbox.health.max-age", "10min", "0s", "365d"),
    HEALTH_PROBE_INTERVAL("outbox.health.probe-interval", "5s", "0s", "1h"),

    EXTERNAL_SLOT("outbox.external.slot", ""),
    EXTERNAL_PUBLICATION("outbox.external.publication", "dbz_publication"),

    // The resource adapter cannot share this class, and has its own defaults.
    CDC_URL("outbox.cdc.url", ""),
    CDC_USER("outbox.cdc.user", ""),
    CDC_PASSWORD("outbox.cdc.password", ""),
    CDC_SLOT("outbox.cdc.slot", ""),
    CDC_PUBLICATION("outbox.cdc.publication", ""),
    CDC_CREATE("outbox.cdc.create", ""),
    CDC_CHECK_INTERVAL("outbox.cdc.check-interval", "");

    private static final Pattern NAME = Pattern.compile("<\\w+>");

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

    /** The settings whose keys begin in this way, such as {@code outbox.consumer.<}. */
    public static List<Setting> below(String prefix) {
        return Stream.of(values()).filter(each -> each.key.startsWith(prefix)).toList();
    }

    /** As the manual writes it, with a placeholder where a channel or a consumer is named. */
    public String key() {
        return key;
    }

    /** The key for one channel or consumer. */
    public String key(String name) {
        return NAME.matcher(key).replaceFirst(Matcher.quoteReplacement(name));
    }

    /** The default, or an empty string. */
    public String fallback() {
        return fallback;
    }

    /** The smallest valid value, or an empty string. */
    public String min() {
        return min;
    }

    /** The largest valid value, or an empty string. */
    public String max() {
        return max;
    }

    /** Whether a key is this setting's. */
    public boolean matches(String candidate) {
        return key.contains("<") ? nameIn(candidate).isPresent() : key.equals(candidate);
    }

    /** Whether an environment variable is this setting's. */
    public boolean matchesVariable(String variable) {
        return variable.matches(String.join(
                ".+", NAME.splitAsStream(key).map(KnownKeys::variable).toList()));
    }

    /** The channel or consumer that a key names; empty if the key is not this setting's. */
    public Optional<String> nameIn(String candidate) {
        int start = key.indexOf('<');
        String suffix = key.substring(key.indexOf('>') + 1);
        int end = candidate.length() - suffix.length();
        return start > 0 && end > start && candidate.startsWith(key.substring(0, start)) && candidate.endsWith(suffix)
                ? Optional.of(candidate.substring(start, end))
                : Optional.empty();
    }
}
