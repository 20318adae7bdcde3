package org.eeoutbox.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Spelling;

/** The configuration keys of all modules of the outbox, so that a misspelt one can be told from a right one. */
public final class KnownKeys {

    private static final String PREFIX = "outbox.";

    /** Keys of one channel: the name stands between. */
    private static final Pattern OF_CHANNEL =
            Pattern.compile("outbox\\.channel\\.(.+)\\.(format|max-rate|on-quarantine|rollout)");

    /** Keys of one consumer. */
    private static final Pattern OF_CONSUMER = Pattern.compile(
            "outbox\\.(inbox\\..+\\.(order|aborted-transaction)|consumer\\..+\\.(unknown-types|on-failure"
                    + "|attempts\\.(max|min-delay|max-delay)|permanent-failures|retry-after|aborted-transaction"
                    + "|concurrency|batch-size|slow-after|spare-threads|timeout|id-header|type-header|connect-json))");

    /** What Kubernetes sets for a service whose name begins like our keys. */
    private static final Pattern OF_KUBERNETES =
            Pattern.compile("[A-Z0-9_]+_(SERVICE_HOST|(SERVICE_)?PORT(_[A-Z0-9_]+)?)");

    /** What outboxctl reads, often in the shell that also starts the application or its tests. */
    private static final List<String> OF_OUTBOXCTL =
            List.of("OUTBOX_URL", "OUTBOX_USER", "OUTBOX_PASSWORD", "OUTBOX_DRIVER");

    /** How environment variables name the keys of one channel or consumer. */
    private static final Pattern VARIABLE =
            Pattern.compile("OUTBOX_(CHANNEL_.+_(FORMAT|MAX_RATE|ON_QUARANTINE|ROLLOUT)|INBOX_.+_ORDER"
                    + "|(INBOX|CONSUMER)_.+_ABORTED_TRANSACTION"
                    + "|CONSUMER_.+_(ATTEMPTS_(MAX|MIN_DELAY|MAX_DELAY)|PERMANENT_FAILURES|RETRY_AFTER|BATCH_SIZE)"
                    + "|CONSUMER_.+_(ID_HEADER|TYPE_HEADER|CONNECT_JSON)"
                    + "|CONSUMER_.+_(UNKNOWN_TYPES|ON_FAILURE|CONCURRENCY|SLOW_AFTER|SPARE_THREADS|TIMEOUT))");

    private static final List<String> KEYS = List.of(
            "outbox.aggregate.retention",
            "outbox.attempts.max",
            "outbox.attempts.max-delay",
            "outbox.attempts.min-delay",
            "outbox.audit.retention",
            "outbox.capture",
            "outbox.cdc.check-interval",
            "outbox.cdc.create",
            "outbox.cdc.password",
            "outbox.cdc.publication",
            "outbox.cdc.slot",
            "outbox.cdc.url",
            "outbox.cdc.user",
            "outbox.channel.<name>.format",
            "outbox.channel.<name>.max-rate",
            "outbox.channel.<name>.on-quarantine",
            "outbox.channel.<name>.rollout",
            Channels.CHANNELS_KEY,
            "outbox.consumer.<channel>.aborted-transaction",
            "outbox.consumer.<channel>.attempts.max",
            "outbox.consumer.<channel>.attempts.max-delay",
            "outbox.consumer.<channel>.attempts.min-delay",
            "outbox.consumer.<channel>.batch-size",
            "outbox.consumer.<channel>.concurrency",
            "outbox.consumer.<channel>.connect-json",
            "outbox.consumer.<channel>.id-header",
            "outbox.consumer.<channel>.on-failure",
            "outbox.consumer.<channel>.permanent-failures",
            "outbox.consumer.<channel>.retry-after",
            "outbox.consumer.<channel>.slow-after",
            "outbox.consumer.<channel>.spare-threads",
            "outbox.consumer.<channel>.timeout",
            "outbox.consumer.<channel>.type-header",
            "outbox.consumer.<channel>.unknown-types",
            Channels.DEFAULT_CHANNEL_KEY,
            "outbox.external.publication",
            "outbox.external.slot",
            "outbox.health.channels",
            "outbox.health.max-age",
            "outbox.health.probe-interval",
            "outbox.inbox.<consumer>.aborted-transaction",
            "outbox.inbox.<consumer>.order",
            "outbox.inbox.redelivery-horizon",
            "outbox.inbox.retention",
            "outbox.messaging.strict",
            "outbox.payara.auto-commit",
            AesGcmProtector.KEYS_KEY,
            "outbox.payload.max-bytes",
            "outbox.payload.strict",
            RelayMode.KEY,
            "outbox.relay.batch-bytes",
            "outbox.relay.batch-size",
            "outbox.relay.datasource",
            "outbox.relay.heartbeat",
            "outbox.relay.idle-poll",
            "outbox.relay.max-hold",
            "outbox.relay.retry.max-delay",
            "outbox.relay.retry.min-delay",
            "outbox.relay.send-timeout",
            "outbox.relay.stop-grace",
            "outbox.relay.throttle",
            "outbox.relay.workers",
            "outbox.retention",
            "outbox.schema",
            "outbox.shards",
            "outbox.source",
            "outbox.table.prefix",
            "outbox.table.schema");

    private KnownKeys() {}

    /**
     * Keys that begin like ours and mean nothing to us.
     *
     * @param config the application's configuration
     * @return one sentence for each, with the key that was likely meant; usually empty
     */
    public static List<String> strangers(Config config) {
        List<String> strangers = new ArrayList<>(MappedEvent.strangers(config));
        for (String key : new ConfigReader(config).keys()) {
            if (key.startsWith(PREFIX)
                    && !isKnown(key)
                    && !(isGuessed(config, key) && isKnownVariable(variable(key)))) {
                strangers.add("The configuration key '" + key + "' is unknown and has no effect; did you mean '"
                        + Spelling.nearest(key, KEYS) + "'?");
            }
        }
        return strangers;
    }

    /**
     * The channel that a key belongs to.
     *
     * @param key any key
     * @return empty if it is not one of {@code outbox.channel.<name>.*}
     */
    public static Optional<String> channelOf(String key) {
        Matcher ofChannel = OF_CHANNEL.matcher(key);
        return ofChannel.matches() ? Optional.of(ofChannel.group(1)) : Optional.empty();
    }

    /**
     * Some servers list a key for each environment variable, in which case and dashes are lost. The variable may be meant
     * for others: Kubernetes sets {@code OUTBOX_SERVICE_HOST} and more for a service that is called outbox.
     *
     * @param config the application's configuration
     * @param key one of its keys
     * @return whether there is a variable that may have been meant for it
     */
    public static boolean isGuessed(Config config, String key) {
        return new ConfigReader(config).keys().contains(variable(key));
    }

    /**
     * The environment variable that sets a key (MicroProfile Config 3.1, section 5.3.2).
     *
     * @param key any key, or the beginning of one
     * @return as many characters: capitals, digits and underscores
     */
    public static String variable(String key) {
        return key.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
    }

    private static boolean isKnown(String key) {
        return KEYS.contains(key)
                || key.startsWith(MappedEvent.PREFIX)
                || channelOf(key).isPresent()
                || OF_CONSUMER.matcher(key).matches();
    }

    private static boolean isKnownVariable(String variable) {
        return KEYS.stream().anyMatch(key -> variable(key).equals(variable))
                || VARIABLE.matcher(variable).matches()
                || OF_OUTBOXCTL.contains(variable)
                || OF_KUBERNETES.matcher(variable).matches();
    }
}
