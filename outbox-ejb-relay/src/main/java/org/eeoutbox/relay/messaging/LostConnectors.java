package org.eeoutbox.relay.messaging;

import static org.eeoutbox.internal.config.ChannelProperties.CONNECTOR;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.spi.MessagingKeys;

/** Finds the key that was evidently meant to give a channel its connector. Immutable. */
public final class LostConnectors {

    private final Config config;
    private final Set<String> channels;
    private final List<WrittenKey> keys;

    /** The channels are all that the application uses, also those of Reactive Messaging. */
    public LostConnectors(Config config, Set<String> channels) {
        this.config = config;
        this.channels = Set.copyOf(channels);
        this.keys = WrittenKey.all(config);
    }

    /**
     * Checks a channel of the outbox that has no connector.
     *
     * @throws OutboxConfigurationException with the key as it is written and as it should be
     */
    public void requireNone(String channel) {
        boolean consumed = new ChannelProperties(config, MessagingKeys.incoming(channel), Map.of())
                .value(CONNECTOR)
                .isPresent();
        List<String> unconnected = consumed
                ? List.of(MessagingKeys.channel(channel))
                : List.of(MessagingKeys.channel(channel), MessagingKeys.incoming(channel));
        for (WrittenKey key : keys) {
            Optional<String> intended = unconnected.stream()
                    .filter(prefix -> isMeantFor(key, prefix))
                    .findFirst();
            if (intended.isPresent() && !isOfAnother(key, channel) && !key.isOfDisabledChannel(config)) {
                throw new OutboxConfigurationException("The channel '" + channel + "' has no connector, because '"
                        + key.text() + "' has no effect. Its events would not pass through a broker. Write '"
                        + key.spell(intended.get().replace("\"", "") + CONNECTOR)
                        + "' instead, or remove the key if the channel is meant to be local.");
            }
        }
    }

    private boolean isMeantFor(WrittenKey key, String prefix) {
        return Typos.isTypoOf(key.text(), prefix + CONNECTOR)
                || (Typos.isTypoOf(key.head(), prefix)
                        && new ConfigReader(config)
                                .text(key.text())
                                .flatMap(ChannelProperties::knownConnector)
                                .isPresent());
    }

    private boolean isOfAnother(WrittenKey key, String channel) {
        return channels.stream()
                .filter(other -> !other.equals(channel))
                .flatMap(LostConnectors::prefixes)
                .anyMatch(prefix -> key.denotes(key.head(), prefix));
    }

    /** A name with a dot stands with and without quotes. */
    static Stream<String> prefixes(String channel) {
        return Stream.of(MessagingKeys.channel(channel), MessagingKeys.incoming(channel))
                .flatMap(prefix -> Stream.of(prefix, prefix.replace("\"", "")))
                .distinct();
    }
}
