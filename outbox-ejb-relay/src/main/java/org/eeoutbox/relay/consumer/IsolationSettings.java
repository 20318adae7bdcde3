package org.eeoutbox.relay.consumer;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SettingValue;

/**
 * The optional ways to keep one consumer's trouble to itself. Both need {@code on-failure=park}.
 *
 * @param parkSlowerThan a call that takes longer diverts the consumer, also if it succeeds
 */
public record IsolationSettings(Optional<Duration> parkSlowerThan, boolean circuitBreaker) {

    public static final IsolationSettings NONE = new IsolationSettings(Optional.empty(), false);

    /** Reads the keys of all channels, of one channel or of one consumer. */
    static IsolationSettings read(ConfigReader config, String scope, IsolationSettings fallback) {
        SettingValue limit = config.get(Setting.CONSUMER_PARK_SLOWER_THAN, scope);
        SettingValue breaker = config.get(Setting.CONSUMER_CIRCUIT_BREAKER, scope);
        Optional<Duration> slowerThan = fallback.parkSlowerThan();
        if (limit.isSet()) {
            slowerThan = limit.is("off") ? Optional.empty() : Optional.of(limit.duration());
        }
        boolean decides = breaker.isSet() || scope.equals(Setting.ALL_CHANNELS);
        return new IsolationSettings(slowerThan, decides ? breaker.flag() : fallback.circuitBreaker());
    }

    /** For a channel that does not park. The general keys apply only to those that do, so they are not checked. */
    static void requireOff(ConfigReader config, String scope, ConsumerSettings channel) {
        IsolationSettings own = read(config, scope, NONE);
        if (!own.equals(NONE)) {
            Setting set = own.circuitBreaker() ? Setting.CONSUMER_CIRCUIT_BREAKER : Setting.CONSUMER_PARK_SLOWER_THAN;
            throw new OutboxConfigurationException("'" + set.key(scope) + "' needs parking, which the channel '"
                    + channel.channel() + "' does not have. Set '" + channel.key("on-failure")
                    + "' to 'park', or remove the key.");
        }
    }
}
