package org.eeoutbox.relay.channel;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.RetrySettings;
import org.eeoutbox.relay.engine.RelayConfig;
import org.eeoutbox.relay.health.HealthSettings;

/**
 * The relay's configuration, read and checked once.
 *
 * @param relay how the relay works
 * @param heartbeat how often it looks at the tables unasked
 * @param idlePoll how often it polls a listed store that is idle; if empty, that follows from their number
 * @param stopGrace how long it waits for the broker's answers when it stops
 * @param source the CloudEvents source of all events; a URI reference, not empty
 * @param health how its health is judged
 * @param throttle whether backlogs yield to the application's transactions
 */
public record RelaySettings(
        RelayConfig relay,
        Duration heartbeat,
        Optional<Duration> idlePoll,
        Duration stopGrace,
        String source,
        HealthSettings health,
        boolean throttle) {

    static final String BATCH_SIZE_KEY = "outbox.relay.batch-size";
    static final String WORKERS_KEY = "outbox.relay.workers";
    static final String SEND_TIMEOUT_KEY = "outbox.relay.send-timeout";
    static final String MIN_DELAY_KEY = "outbox.relay.retry.min-delay";
    static final String MAX_DELAY_KEY = "outbox.relay.retry.max-delay";
    static final String SOURCE_KEY = "outbox.source";
    static final String DEFAULT_SOURCE = "/outbox";

    private static final Duration MILLI = Duration.ofMillis(1);
    private static final Duration SEND_TIMEOUT_MARGIN = Duration.ofSeconds(5);

    private enum ChannelHealth {
        REPORT,
        READINESS
    }

    private enum OnQuarantine {
        HOLD,
        SKIP
    }

    /**
     * Reads all keys.
     *
     * @param config where
     * @param channels the channels to serve
     * @param longestDelivery the longest that the broker's client of any channel goes on trying
     * @return the settings
     * @throws OutboxConfigurationException if a value breaks its rule; names key, value and rule
     */
    static RelaySettings read(Config config, Set<String> channels, Duration longestDelivery) {
        ConfigReader settings = new ConfigReader(config);
        Duration minDelay = settings.duration(MIN_DELAY_KEY, Duration.ofMillis(100), MILLI, Duration.ofMinutes(1));
        Duration longPreset = minDelay.compareTo(Duration.ofSeconds(5)) > 0 ? minDelay : Duration.ofSeconds(5);
        RelayConfig relay = new RelayConfig(
                batchSize(settings),
                settings.bytes("outbox.relay.batch-bytes", 8L << 20, 1, 1L << 30),
                settings.duration(
                        "outbox.relay.max-hold", Duration.ofSeconds(5), Duration.ofSeconds(1), Duration.ofMinutes(1)),
                sendTimeout(settings, longestDelivery),
                minDelay,
                settings.duration(MAX_DELAY_KEY, longPreset, minDelay, Duration.ofHours(1)),
                workers(settings),
                RetrySettings.ofApplication(settings),
                policies(settings, channels));
        return new RelaySettings(
                relay,
                settings.duration(
                        "outbox.relay.heartbeat", Duration.ofSeconds(1), Duration.ofMillis(100), Duration.ofMinutes(1)),
                idlePoll(settings),
                settings.duration(
                        "outbox.relay.stop-grace", Duration.ofSeconds(10), Duration.ZERO, Duration.ofMinutes(10)),
                source(settings),
                health(settings),
                settings.flag("outbox.relay.throttle", true));
    }

    private static Optional<Duration> idlePoll(ConfigReader settings) {
        String key = "outbox.relay.idle-poll";
        Duration min = Duration.ofMillis(100);
        return settings.text(key).map(set -> settings.duration(key, min, min, Duration.ofMinutes(10)));
    }

    private static HealthSettings health(ConfigReader settings) {
        ChannelHealth mode = settings.choice(
                "outbox.health.channels",
                ChannelHealth.REPORT,
                "'report' (an unavailable channel is listed in the details) or 'readiness' (it makes the check DOWN)");
        return new HealthSettings(
                zeroIfOff(settings, "outbox.health.max-age", Duration.ofMinutes(10), Duration.ofDays(365)),
                zeroIfOff(settings, "outbox.health.probe-interval", Duration.ofSeconds(5), Duration.ofHours(1)),
                mode == ChannelHealth.REPORT);
    }

    private static Duration zeroIfOff(ConfigReader settings, String key, Duration fallback, Duration max) {
        return settings.isOff(key) ? Duration.ZERO : settings.duration(key, fallback, Duration.ZERO, max);
    }

    private static Map<String, RelayConfig.Policy> policies(ConfigReader settings, Set<String> channels) {
        Map<String, RelayConfig.Policy> policies = new TreeMap<>();
        for (String channel : channels) {
            String prefix = "outbox.channel." + channel;
            RelayConfig.Policy policy = new RelayConfig.Policy(
                    skips(settings, channel),
                    settings.isOff(prefix + ".max-rate") ? 0 : settings.number(prefix + ".max-rate", 0, 1, 1_000_000),
                    settings.number(prefix + ".rollout", 100, 0, 100));
            if (!policy.equals(RelayConfig.Policy.DEFAULT)) {
                policies.put(channel, policy);
            }
        }
        return policies;
    }

    /** A consumer's parked events follow the setting of their channel, unless they have their own. */
    private static boolean skips(ConfigReader settings, String channel) {
        String key = "outbox.channel." + channel + ".on-quarantine";
        int separator = channel.indexOf(Parking.SEPARATOR);
        if (separator > 0 && settings.text(key).isEmpty()) {
            return skips(settings, channel.substring(0, separator));
        }
        String rule = "'hold' (later events of the aggregate wait) or 'skip' (they are published)";
        return settings.choice(key, OnQuarantine.HOLD, rule) == OnQuarantine.SKIP;
    }

    private static Duration sendTimeout(ConfigReader settings, Duration longestDelivery) {
        Duration timeout = settings.duration(
                SEND_TIMEOUT_KEY, longestDelivery.plus(SEND_TIMEOUT_MARGIN), MILLI, Duration.ofDays(1));
        if (timeout.compareTo(longestDelivery) <= 0) {
            throw ConfigReader.invalid(
                    SEND_TIMEOUT_KEY,
                    settings.text(SEND_TIMEOUT_KEY).orElseThrow(),
                    "longer than every channel's delivery timeout (here " + longestDelivery
                            + "; for Kafka 'delivery.timeout.ms'), or a slow send is published twice");
        }
        return timeout;
    }

    static String source(ConfigReader settings) {
        String source = settings.text(SOURCE_KEY).orElse(DEFAULT_SOURCE);
        try {
            return new URI(source).toASCIIString();
        } catch (URISyntaxException e) {
            throw ConfigReader.invalid(SOURCE_KEY, source, "a URI reference, such as /shop/orders");
        }
    }

    static int workers(ConfigReader settings) {
        return settings.number(WORKERS_KEY, 2, 1, 16);
    }

    static int batchSize(ConfigReader settings) {
        return settings.number(BATCH_SIZE_KEY, 1_000, 1, 10_000);
    }
}
