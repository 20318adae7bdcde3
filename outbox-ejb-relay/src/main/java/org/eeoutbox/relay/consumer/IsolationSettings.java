package org.eeoutbox.relay.consumer;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SettingValue;

/**
 * The settings {@code park-slower-than} and {@code circuit-breaker}, which isolate a slow or failing consumer. Both
 * need {@code on-failure=park}.
 *
 * @param parkSlowerThan a call that takes longer diverts the consumer, also if it succeeds
 */
public record IsolationSettings(Optional<Duration> parkSlowerThan, boolean circuitBreaker) {

    public static final IsolationSettings NONE = new IsolationSettings(Optional.empty(), false);

    /** Reads the isolation settings of one scope: all channels, one channel or one consumer. */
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

    /**
     * Throws if an isolation setting is enabled for a channel that does not park. The general keys are not checked,
     * since they apply only to channels that park.
     */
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
