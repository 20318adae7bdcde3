package org.eeoutbox.relay.messaging;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.Spelling;
import org.eeoutbox.relay.messaging.IgnoredKey.Kind;
import org.eeoutbox.relay.messaging.IgnoredKey.Refusal;
import org.eeoutbox.spi.broker.KnownAttributes;

/**
 * Compares the attributes of a channel, or the shared ones of a connector, with those that the connector reads.
 *
 * @param read sorted
 * @param opposite those that only channels of the other direction read
 * @param complete whether any other attribute is ignored
 * @param shared whether they are those of a connector
 */
record AttributeCheck(String connector, Set<String> read, Set<String> opposite, boolean complete, boolean shared) {

    /** Reactive Messaging reads these for every connector. */
    private static final List<String> COMMON =
            List.of("connector", "channel-name", "enabled", "broadcast", "merge", "concurrency", "pausable*");

    private static final Pattern SECURITY =
            Pattern.compile("(?i)secur|ssl|tls|sasl|jaas|auth|credential|passw|user|(key|trust).?store");

    private static final String KAFKA_PROTOCOL = "security.protocol";
    private static final Set<String> TLS_SWITCH = Set.of("ssl", "tls", "sasl", "use", "enable", "enabled");

    static AttributeCheck ofChannel(String connector, KnownAttributes known, boolean incoming) {
        return incoming
                ? new AttributeCheck(connector, withCommon(known.incoming()), known.outgoing(), known.complete(), false)
                : new AttributeCheck(
                        connector, withCommon(known.outgoing()), known.incoming(), known.complete(), false);
    }

    /** The list has one entry for each channel of the connector. */
    static AttributeCheck ofConnector(String connector, List<KnownAttributes> known) {
        Set<String> read = withCommon(known.get(0).outgoing());
        read.addAll(known.get(0).incoming());
        return new AttributeCheck(connector, read, Set.of(), known.stream().allMatch(KnownAttributes::complete), true);
    }

    private static Set<String> withCommon(Collection<String> attributes) {
        Set<String> all = new TreeSet<>(COMMON);
        all.addAll(attributes);
        return all;
    }

    static Kind kindOf(String attribute) {
        return SECURITY.matcher(attribute).find() ? Kind.SECURITY : Kind.SETTING;
    }

    /** Reports a key whose attribute the connector ignores. Empty if the attribute is read, or may be. */
    Optional<IgnoredKey> check(ConfigKey key, ConfigKey end) {
        if (read.stream().anyMatch(end::matches)) {
            return Optional.empty();
        }
        String attribute = end.text();
        boolean misdirected = opposite.stream().anyMatch(end::matches);
        Optional<String> typo =
                names().filter(name -> Spelling.isTypoOf(attribute, name)).findFirst();
        // A plug-in's 'keys' is too short to be taken for the connector's 'key'.
        boolean evident = typo.filter(
                        name -> misdirected || Spelling.words(name).size() > 1)
                .isPresent();
        if (!complete && !evident && !isKafkaTlsSwitch(attribute)) {
            return Optional.empty();
        }
        String dotted = ConfigKey.dotted(attribute);
        String nearest = typo.orElseGet(() -> nearest(dotted));
        String prefix = key.text().substring(0, key.text().length() - attribute.length());
        boolean similar = typo.isPresent() || Spelling.isSimilar(dotted, nearest);
        Kind kind = kindOf(similar ? attribute + " " + nearest : attribute);
        return Optional.of(new IgnoredKey(
                key.text(),
                kind,
                connector
                        + (misdirected ? " reads it only on channels of the other direction." : " does not read it.")
                        + (similar ? " Did you mean '" : " The closest key is '")
                        + prefix
                        + key.spell(nearest)
                        + (similar ? "'?" : "'."),
                typo.isPresent() ? Refusal.ALWAYS : refusal(kind, dotted)));
    }

    /** Decides about an attribute that is no typo. */
    private Refusal refusal(Kind kind, String attribute) {
        if (kind != Kind.SECURITY) {
            return Refusal.NEVER;
        }
        List<String> words = Spelling.words(attribute);
        if (TLS_SWITCH.containsAll(words)) {
            return Refusal.ALWAYS;
        }
        // Another application's plug-in may read a connector's key, and its channel's name may begin like this one's.
        boolean mayBeOfAnother = shared
                || kindOf(words.get(0)) != Kind.SECURITY
                || names().anyMatch(name -> String.join(".", words).endsWith("." + name.replace('-', '.')));
        return mayBeOfAnother ? Refusal.IN_OWN_FILE : Refusal.ALWAYS;
    }

    /** By its letters, {@code ssl.enabled} is closest to {@code enabled}, which would switch the channel off. */
    private String nearest(String attribute) {
        return isKafkaTlsSwitch(attribute) ? KAFKA_PROTOCOL : Spelling.nearest(attribute, names().toList());
    }

    private boolean isKafkaTlsSwitch(String attribute) {
        return read.contains(KAFKA_PROTOCOL) && TLS_SWITCH.containsAll(Spelling.words(attribute));
    }

    /** The usual spelling comes before those that a connector accepts besides. */
    private Stream<String> names() {
        return read.stream()
                .filter(name -> !name.endsWith("*") && !name.contains("_"))
                .filter(name -> Character.isLowerCase(name.charAt(0)));
    }
}
