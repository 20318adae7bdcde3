package org.eeoutbox.relay.messaging;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.relay.messaging.IgnoredKey.Kind;
import org.eeoutbox.relay.messaging.IgnoredKey.Refusal;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses a key that names a channel's destination in another connector's terms, since the channel would silently use its own name.
 *
 * @param read the attributes that the channel's connector reads
 */
@NullMarked
record DestinationCheck(ChannelProperties channel, Set<String> read) {

    private static final Pattern MEANT =
            Pattern.compile("(?i)(topics?|queues?|destination|address|exchange)([._-]?name)?");

    /** A connector's usual attribute comes first. */
    private static final List<String> VALID = List.of(
            "topic",
            "destination",
            "address",
            "exchange.name",
            "topics",
            "destination-template",
            "queue.name",
            "routing-key",
            "default-routing-key");

    /** Returns the finding unchanged if the key names no destination, or if the channel uses the intended one anyway. */
    IgnoredKey review(IgnoredKey ignored, ConfigKey key, ConfigKey attribute) {
        String name = channel.prefix().replaceAll("^mp\\.messaging\\.\\w+\\.|\\.$|\"", "");
        if (ignored.refusal() != Refusal.NEVER
                || !MEANT.matcher(attribute.text()).matches()
                || valid().anyMatch(each -> channel.value(each).isPresent())
                || channel.value(ConfigKey.dotted(attribute.text())).equals(Optional.of(name))) {
            return ignored;
        }
        return valid().findFirst()
                .map(usual -> new IgnoredKey(
                        ignored.key(),
                        Kind.SETTING,
                        "the connector does not read it, so the destination is '" + name + "'. The right key is '"
                                + key.spell(channel.prefix() + usual)
                                + "', but on a channel that is already in use, it changes the destination.",
                        Refusal.IN_OWN_FILE))
                .orElse(ignored);
    }

    private Stream<String> valid() {
        return VALID.stream().filter(read::contains);
    }
}
