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
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SettingValue;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.EventNames;
import org.eeoutbox.relay.consumer.RetrySettings;
import org.eeoutbox.relay.engine.BacklogShare;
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
 * @param backlogShare the percentage of the time for backlogs while other clients write
 * @param names how the log names events
 */
public record RelaySettings(
        RelayConfig relay,
        Duration heartbeat,
        Optional<Duration> idlePoll,
        Duration stopGrace,
        String source,
        HealthSettings health,
        boolean throttle,
        int backlogShare,
        EventNames names) {

    static final String SEND_TIMEOUT_KEY = Setting.RELAY_SEND_TIMEOUT.key();

    private static final int DEFAULT_BATCH_SIZE = 1_000;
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
        Duration minDelay = settings.get(Setting.RELAY_MIN_DELAY).duration();
        RelayConfig relay = new RelayConfig(
                batchSize(settings),
                settings.get(Setting.RELAY_BATCH_BYTES).bytes(),
                settings.get(Setting.RELAY_MAX_HOLD).duration(),
                sendTimeout(settings, longestDelivery),
                minDelay,
                settings.get(Setting.RELAY_MAX_DELAY).durationFrom(minDelay),
                workers(settings),
                RetrySettings.ofApplication(settings),
                policies(settings, channels),
                !settings.get(Setting.RELAY_BATCH_SIZE).isSet());
        SettingValue idlePoll = settings.get(Setting.RELAY_IDLE_POLL);
        return new RelaySettings(
                relay,
                settings.get(Setting.RELAY_HEARTBEAT).duration(),
                idlePoll.isSet() ? Optional.of(idlePoll.duration()) : Optional.empty(),
                settings.get(Setting.RELAY_STOP_GRACE).duration(),
                source(settings),
                health(settings),
                settings.get(Setting.RELAY_THROTTLE).flag(),
                backlogShare(settings.get(Setting.RELAY_BACKLOG_SHARE)),
                EventNames.read(settings));
    }

    private static int backlogShare(SettingValue share) {
        return share.is("off") || share.is("false") ? BacklogShare.ALL : share.percent();
    }

    private static HealthSettings health(ConfigReader settings) {
        String rule =
                "'report' (an unavailable channel is listed in the details) or 'readiness' (it makes the check DOWN)";
        ChannelHealth mode = settings.get(Setting.HEALTH_CHANNELS).choice(ChannelHealth.class, rule);
        return new HealthSettings(
                zeroIfOff(settings.get(Setting.HEALTH_MAX_AGE)),
                zeroIfOff(settings.get(Setting.HEALTH_PROBE_INTERVAL)),
                mode == ChannelHealth.REPORT);
    }

    private static Duration zeroIfOff(SettingValue limit) {
        return limit.is("off") ? Duration.ZERO : limit.duration();
    }

    private static Map<String, RelayConfig.Policy> policies(ConfigReader settings, Set<String> channels) {
        Map<String, RelayConfig.Policy> policies = new TreeMap<>();
        for (String channel : channels) {
            SettingValue maxRate = inherited(settings, Setting.CHANNEL_MAX_RATE, channel);
            RelayConfig.Policy policy = new RelayConfig.Policy(
                    skips(settings, channel),
                    maxRate.is("off") ? 0 : maxRate.number(),
                    settings.get(Setting.CHANNEL_ROLLOUT, channel).number());
            if (!policy.equals(RelayConfig.Policy.DEFAULT)) {
                policies.put(channel, policy);
            }
        }
        return policies;
    }

    /** A consumer's parked events follow the setting of their channel, unless they have their own. */
    private static SettingValue inherited(ConfigReader settings, Setting setting, String channel) {
        SettingValue value = settings.get(setting, channel);
        int separator = channel.indexOf(Parking.SEPARATOR);
        return separator > 0 && !value.isSet() ? settings.get(setting, channel.substring(0, separator)) : value;
    }

    private static boolean skips(ConfigReader settings, String channel) {
        SettingValue value = inherited(settings, Setting.CHANNEL_ON_QUARANTINE, channel);
        String rule = "'hold' (later events of the aggregate wait) or 'skip' (they are published)";
        return value.choice(OnQuarantine.class, rule) == OnQuarantine.SKIP;
    }

    private static Duration sendTimeout(ConfigReader settings, Duration longestDelivery) {
        Duration timeout = settings.get(Setting.RELAY_SEND_TIMEOUT).duration(longestDelivery.plus(SEND_TIMEOUT_MARGIN));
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
        String source = settings.get(Setting.SOURCE).text();
        try {
            return new URI(source).toASCIIString();
        } catch (URISyntaxException e) {
            throw ConfigReader.invalid(Setting.SOURCE.key(), source, "a URI reference, such as /shop/orders");
        }
    }

    static int workers(ConfigReader settings) {
        return settings.get(Setting.RELAY_WORKERS).number();
    }

    static int batchSize(ConfigReader settings) {
        return settings.get(Setting.RELAY_BATCH_SIZE).number(DEFAULT_BATCH_SIZE);
    }
}
