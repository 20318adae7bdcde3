package org.eeoutbox.testing.junit;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;

/**
 * The channels that park failed events, whichever key says so. A test does not run with the profile of production, so a
 * profile that differs has its own entry, such as {@code %prod.orders}.
 */
record ParkingChannels(Config config) {

    private static final String ON_FAILURE = "on-failure";

    Map<String, Boolean> of(Collection<ConsumerChannel> channels) {
        ConfigKeys keys = new ConfigKeys(config);
        List<String> profiles = keys.definitions().stream()
                .map(ConfigKeys.Definition::profile)
                .filter(profile -> !profile.isEmpty())
                .distinct()
                .toList();
        Map<String, Boolean> parking = new TreeMap<>();
        for (ConsumerChannel channel : channels) {
            boolean parks = channel.settings().parks();
            if (parks) {
                parking.put(channel.name(), true);
            }
            profiles.forEach(profile -> override(keys, profile, channel.settings())
                    .map(value -> value.strip().matches("(?i)park|quarantine"))
                    .filter(inProfile -> inProfile != parks)
                    .ifPresent(inProfile -> parking.put(profile + channel.name(), inProfile)));
        }
        return parking;
    }

    /** The general key yields to the channel's, and to a failure-strategy, which shows as a nack. */
    private static Optional<String> override(ConfigKeys keys, String profile, ConsumerSettings settings) {
        String own = settings.key(ON_FAILURE);
        return keys.raw(own).isPresent() || settings.onFailure() == OnFailure.NACK
                ? keys.raw(profile + own)
                : keys.raw(profile + own).or(() -> keys.raw(profile + "outbox.consumer." + ON_FAILURE));
    }

    /** A channel that has lost its consumers is reported for those. */
    static List<String> problems(Map<String, Boolean> recorded, Contract current) {
        return Stream.concat(recorded.keySet().stream(), current.parking().keySet().stream())
                .filter(key -> parks(recorded, key) && !parks(current.parking(), key))
                .filter(key -> current.consumers().stream()
                        .anyMatch(each -> each.channel().equals(channelOf(key))))
                .map(key -> "The channel '" + channelOf(key) + "' no longer parks failed events. Those that are parked"
                        + " would never be retried, and later events of their aggregates would overtake them. Set '"
                        + ContractDestinations.profileOf(key) + "outbox.consumer." + channelOf(key)
                        + ".on-failure=park', or"
                        + " wait until none is parked.")
                .toList();
    }

    private static boolean parks(Map<String, Boolean> parking, String key) {
        return parking.getOrDefault(key, parking.getOrDefault(channelOf(key), false));
    }

    private static String channelOf(String key) {
        return key.substring(ContractDestinations.profileOf(key).length());
    }
}
