package org.eeoutbox.relay.channel;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.delivery.LocalChannel;
import org.eeoutbox.spi.KnownKeys;
import org.eeoutbox.spi.broker.BoundChannel;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The channels that the relay serves, and its settings: read and validated during the deployment. */
@NullMarked
final class OutboxChannels {

    private final Config config;
    private final Map<String, ChannelSettings> channels = new TreeMap<>();
    private @Nullable RelaySettings settings;

    OutboxChannels(Config config) {
        this.config = config;
    }

    /** Reads the channels before any bean exists, and reports the problem of each. */
    void read(
            Set<String> names,
            Predicate<String> isLocal,
            ChannelUsers users,
            Consumer<OutboxConfigurationException> problems) {
        ChannelReader reader = new ChannelReader(config, identifier -> Map.of(), warning -> {});
        for (String channel : names) {
            try {
                users.refuseFor(channel);
                channels.put(channel, isLocal.test(channel) ? local(channel) : reader.read(channel));
            } catch (OutboxConfigurationException e) {
                problems.accept(e);
            }
        }
        readSettings();
    }

    /** Reads the channels again, now that configuration maps can be read, and adds those of parked events. */
    void complete(ChannelReader reader, Set<String> parked) {
        if (settings == null) {
            return;
        }
        ofBrokers().forEach(early -> channels.put(early.name(), reader.read(early.name())));
        for (String channel : parked) {
            if (channels.put(channel, local(channel)) != null) {
                throw new OutboxConfigurationException("The channel '" + channel + "' has the name that a consumer's"
                        + " parked events need. Rename the channel or the consumer.");
            }
        }
        for (String key : new ConfigReader(config).keys()) {
            if (KnownKeys.channelOf(key)
                            .filter(name -> !channels.containsKey(name))
                            .isPresent()
                    && !KnownKeys.isGuessed(config, key)) {
                RelayLog.CHANNEL_SETTING.log(
                        "The key '" + key + "' names no channel of the relay and has no effect; the channels are "
                                + channels.keySet() + ".");
            }
        }
        readSettings();
    }

    private static ChannelSettings local(String channel) {
        return new ChannelSettings(channel, "local", new LocalChannel());
    }

    private void readSettings() {
        Duration longestDelivery = channels.values().stream()
                .map(ChannelSettings::deliveryTimeout)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        settings = RelaySettings.read(config, channels.keySet(), longestDelivery);
    }

    Set<String> names() {
        return Set.copyOf(channels.keySet());
    }

    List<ChannelSettings> ofBrokers() {
        return channels.values().stream()
                .filter(channel -> !(channel.bound() instanceof LocalChannel))
                .toList();
    }

    BoundChannel bound(String channel) {
        return requireNonNull(channels.get(channel)).bound();
    }

    /** Empty if the relay is off. */
    Optional<RelaySettings> settings() {
        return Optional.ofNullable(settings);
    }
}
