package org.eeoutbox.relay.messaging;

import static org.eeoutbox.internal.config.ChannelProperties.CONNECTOR;
import static org.eeoutbox.internal.config.ChannelProperties.LOOPBACK;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ApplicationFiles;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.config.Spelling;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.relay.messaging.IgnoredKey.Kind;
import org.eeoutbox.relay.messaging.IgnoredKey.Refusal;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.eeoutbox.spi.broker.KnownAttributes;

/**
 * Compares the keys under {@code mp.messaging} with those that the outbox's channels and connectors read. Each prefix
 * gets a rule, and a key is fine if any rule that applies accepts it: a variable's name does not show where the channel's
 * name ends. An instance serves one plan.
 *
 * <p>These are not checked: keys of inactive profiles, of disabled channels, and of channels that only Reactive Messaging uses;
 * attributes of a connector whose binding does not list them; and in the test kit, all attributes of connectors. If a plug-in may
 * read a Kafka channel's attributes, or the server hides the connector's class, only misspellings and switches are reported.
 */
public final class KeyAudit {

    private interface Rule {
        Rule ACCEPT = (key, attribute) -> Optional.empty();

        Optional<IgnoredKey> check(ConfigKey key, ConfigKey attribute);
    }

    /** A key that resembles the {@code intended} connector key, which is not set. */
    private record LostConnector(ConfigKey key, String intended) {

        /** Whether the key would be right for a channel with a similar name, which another application may have. */
        boolean namesAnotherChannel() {
            return isConnectorKey(key)
                    && !(key.isVariable() && ConfigKey.variableOf(key.text()).is(intended));
        }

        String spelling() {
            return key.spell(intended);
        }

        /** Never as a variable, which would disable the other application's channel too. */
        String harmlessRemedy() {
            return "If the key is another application's, set '" + key.head().meant()
                    + "enabled=false' in this application's microprofile-config.properties.";
        }
    }

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^:}]+)}\\s*");
    private static final List<String> KAFKA_CONNECTORS = List.of("outbox-kafka", "smallrye-kafka", "liberty-kafka");
    private static final String INCOMING = "mp.messaging.incoming.";
    private static final String OUTGOING = "mp.messaging.outgoing.";
    private static final Comparator<String> LONGEST_FIRST =
            Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder());

    private final Config config;
    private final ConfigReader reader;
    private final ConfigKeys all;
    private final Set<String> channels;

    /** The keys that are meant for Reactive Messaging and have a value in the active profile. */
    private final List<ConfigKey> keys;

    /** What the application's own files set, in any profile. */
    private final List<Map.Entry<String, String>> ownSettings =
            ApplicationFiles.settings(ApplicationLoader.of(KeyAudit.class));

    /** In any profile, and with any value. */
    private final List<Map.Entry<String, String>> connectorKeys;

    private final Map<String, Rule> rules = new TreeMap<>(LONGEST_FIRST);

    /** The prefixes whose misspellings are reported. */
    private final Set<String> ofOutbox = new TreeSet<>(LONGEST_FIRST);

    /** The channels are all that the application uses, also those of Reactive Messaging. */
    public KeyAudit(Config config, Set<String> channels) {
        this.config = config;
        this.reader = new ConfigReader(config);
        this.all = new ConfigKeys(config);
        this.channels = new TreeSet<>(channels);
        this.keys = all.written()
                .filter(key -> key.afterTypoOf("mp.messaging.").isPresent())
                .filter(key -> value(key.text()).isPresent() && !isUnset(key))
                .toList();
        this.connectorKeys = Stream.concat(
                        ownSettings.stream().filter(each -> each.getKey().endsWith(CONNECTOR)),
                        all.definitions().stream()
                                .filter(each -> each.key().matches("*" + CONNECTOR))
                                .map(each -> Map.entry(each.key().text(), each.value())))
                .toList();
    }

    /** Whoever needs a value reports an expression in it that cannot be resolved. */
    private Optional<String> value(String key) {
        try {
            return reader.text(key);
        } catch (NoSuchElementException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** A variable keeps its value under its own name when an empty key overrides it. */
    private boolean isUnset(ConfigKey key) {
        return key.isVariable()
                && all.names().stream()
                        .filter(key::is)
                        .anyMatch(name -> value(name).isEmpty());
    }

    /**
     * Looks for a key that was evidently meant to give one of the outbox's channels the connector that it lacks.
     *
     * @throws OutboxConfigurationException with the key as it is written and as it should be
     */
    public void requireNoLostConnector(String channel) {
        for (LostConnector lost : lostConnectors(channel)) {
            String key = lost.key().text();
            if (!lost.namesAnotherChannel()
                    || ownSettings.stream().anyMatch(each -> each.getKey().equals(key))) {
                throw new OutboxConfigurationException("The channel '" + channel + "' has no connector, because '"
                        + key + "' has no effect. Its events would not pass through a broker. Write '"
                        + lost.spelling() + "' instead, or remove the key if the channel is meant to be local."
                        + (lost.namesAnotherChannel() ? " " + lost.harmlessRemedy() : ""));
            }
        }
    }

    private List<LostConnector> lostConnectors(String channel) {
        List<LostConnector> lost = new ArrayList<>();
        for (String prefix : List.of(MessagingKeys.channel(channel), MessagingKeys.incoming(channel))) {
            if (properties(prefix).value(CONNECTOR).isPresent()) {
                break;
            }
            for (ConfigKey key : keys) {
                boolean meant = Spelling.isTypoOf(key.text(), prefix + CONNECTOR)
                        || (Spelling.isTypoOf(key.head().text(), prefix)
                                && knownConnector(key).isPresent());
                if (meant && !isOfAnother(key, channel) && disabling(key).isEmpty()) {
                    lost.add(new LostConnector(key, unquoted(prefix) + CONNECTOR));
                }
            }
        }
        return lost;
    }

    private boolean isOfAnother(ConfigKey key, String channel) {
        return channels.stream()
                .filter(other -> !other.equals(channel))
                .flatMap(KeyAudit::prefixes)
                .anyMatch(key.head()::is);
    }

    /** Finds the channel's {@code enabled=false}. A variable does not show its channel's punctuation, so any will do. */
    private Optional<ConfigKey> disabling(ConfigKey connectorKey) {
        ConfigKey enabled = ConfigKey.variableOf(connectorKey.head().text() + "enabled");
        return keys.stream()
                .filter(key -> enabled.is(key.text()))
                .filter(key -> value(key.text())
                        .map(config.getConverter(Boolean.class).orElseThrow()::convert)
                        .equals(Optional.of(false)))
                .findFirst();
    }

    /**
     * Lists the keys that have no effect.
     *
     * @param connected the messaging channels that the outbox publishes to or consumes from
     * @param local the names of those that it delivers in process
     * @param bindings with the highest priority first
     */
    public List<IgnoredKey> ignored(
            List<ChannelProperties> connected, List<String> local, List<BrokerBinding> bindings) {
        Map<String, List<ChannelProperties>> users = byConnector(connected);
        users.forEach((connector, channels) -> addConnector(connector, channels, connected, bindings));
        for (String connector : KAFKA_CONNECTORS) {
            if (!users.containsKey(connector)
                    && connectorKeys.stream().noneMatch(each -> each.getValue().equals(connector))) {
                rules.putIfAbsent(
                        MessagingKeys.connector(connector), (key, attribute) -> leftBehind(key, attribute, connected));
            }
        }
        local.forEach(this::addLocal);
        channels.forEach(channel -> addIfAbsent(channel, Rule.ACCEPT));
        keys.forEach(this::addIfUnusedChannel);

        List<IgnoredKey> ignored = new ArrayList<>();
        for (String channel : local) {
            for (LostConnector lost : lostConnectors(channel)) {
                if (!lost.namesAnotherChannel()) {
                    continue; // It has failed the deployment already, unless this node does not publish.
                }
                rules.putIfAbsent(lost.key().head().text(), Rule.ACCEPT);
                String advice = "the channel '" + channel + "' is local, so its events do not pass through a broker. If"
                        + " they should, set '" + lost.spelling() + "'. " + lost.harmlessRemedy();
                ignored.add(new IgnoredKey(lost.key().text(), Kind.CONNECTOR, advice));
            }
        }
        keys.forEach(key -> check(key).ifPresent(ignored::add));
        for (String channel : local) {
            prefixes(channel)
                    .forEach(prefix ->
                            unsetReference(prefix + CONNECTOR, channel).ifPresent(ignored::add));
        }
        return ignored;
    }

    private Optional<IgnoredKey> check(ConfigKey key) {
        List<Optional<IgnoredKey>> verdicts = new ArrayList<>();
        rules.forEach(
                (prefix, rule) -> key.after(prefix).ifPresent(attribute -> verdicts.add(rule.check(key, attribute))));
        if (!verdicts.isEmpty()) {
            return verdicts.contains(Optional.empty()) ? Optional.empty() : verdicts.get(0);
        }
        for (String prefix : ofOutbox) {
            Optional<ConfigKey> attribute = key.afterTypoOf(prefix);
            if (attribute.isPresent() && !isReadAs(key, prefix + attribute.get().text())) {
                String written = key.text()
                        .substring(
                                0, key.text().length() - attribute.get().text().length());
                boolean twoChannels = mentionsConnector(written) && mentionsConnector(prefix);
                return misplaced(prefix, twoChannels ? Refusal.NEVER : Refusal.IN_OWN_FILE)
                        .check(key, attribute.get());
            }
        }
        return Optional.empty();
    }

    /** Some servers do read a variable that has a hyphen. */
    private boolean isReadAs(ConfigKey key, String intended) {
        return key.isVariable()
                && ConfigKey.variableOf(key.text()).is(intended)
                && reader.text(key.text()).equals(reader.text(ConfigKey.dotted(intended)));
    }

    private Map<String, List<ChannelProperties>> byConnector(List<ChannelProperties> connected) {
        Map<String, ChannelProperties> byPrefix = new TreeMap<>();
        channels.stream()
                .flatMap(name -> Stream.of(MessagingKeys.channel(name), MessagingKeys.incoming(name)))
                .forEach(prefix -> byPrefix.put(prefix, properties(prefix)));
        connected.forEach(channel -> byPrefix.put(channel.prefix(), channel));
        Map<String, List<ChannelProperties>> users = new TreeMap<>();
        for (ChannelProperties channel : byPrefix.values()) {
            channel.value(CONNECTOR)
                    .ifPresent(name -> users.computeIfAbsent(name, any -> new ArrayList<>())
                            .add(channel));
        }
        return users;
    }

    /** Reactive Messaging's own channels are not checked, but their plug-ins may read the connector's shared keys. */
    private void addConnector(
            String connector,
            List<ChannelProperties> users,
            List<ChannelProperties> connected,
            List<BrokerBinding> bindings) {
        List<KnownAttributes> known = new ArrayList<>();
        Set<String> shared = new TreeSet<>();
        for (ChannelProperties channel : users) {
            Optional<KnownAttributes> attributes = knownAttributes(connector, channel, bindings);
            attributes.ifPresent(known::add);
            if (channel.isEnabled() && (connected.contains(channel) || connector.startsWith("outbox-"))) {
                boolean incoming = channel.prefix().startsWith(INCOMING);
                Rule rule = attributes
                        .map(each -> ruleOf(channel, AttributeCheck.ofChannel(connector, each, incoming)))
                        .orElse(Rule.ACCEPT);
                add(channel.ownPrefixes(), rule);
                shared.addAll(channel.sharedPrefixes());
                addUnreadSpelling(channel.prefix(), incoming);
            }
        }
        add(shared, known.isEmpty() ? Rule.ACCEPT : AttributeCheck.ofConnector(connector, known)::check);
    }

    /** Another profile or source may give the channel a connector that reads the destination's key. */
    private Rule ruleOf(ChannelProperties channel, AttributeCheck attributes) {
        Optional<String> connector = channel.value(CONNECTOR);
        if (connectorKeys.stream()
                .filter(each -> ConfigKey.of(each.getKey()).matches("*" + channel.prefix() + CONNECTOR))
                .anyMatch(each -> !connector.equals(Optional.of(each.getValue().strip())))) {
            return attributes::check;
        }
        DestinationCheck destination = new DestinationCheck(channel, attributes.read());
        return (key, attribute) ->
                attributes.check(key, attribute).map(each -> destination.review(each, key, attribute));
    }

    private static Optional<KnownAttributes> knownAttributes(
            String connector, ChannelProperties channel, List<BrokerBinding> bindings) {
        try {
            return bindings.stream()
                    .filter(binding -> binding.supports(connector))
                    .findFirst()
                    .flatMap(binding -> binding.knownAttributes(connector, channel.attributes()));
        } catch (LinkageError e) {
            // The connector reports its missing client, unless the server keeps that to itself.
            return Optional.empty();
        }
    }

    /** The name without its quotes where the connector's key has them, and the direction that the channel lacks. */
    private void addUnreadSpelling(String prefix, boolean incoming) {
        rules.putIfAbsent(unquoted(prefix), misplaced(prefix));
        String opposite = incoming ? prefix.replace(INCOMING, OUTGOING) : prefix.replace(OUTGOING, INCOMING);
        if (!mentionsConnector(opposite) && !mentionsConnector(unquoted(opposite))) {
            rules.putIfAbsent(opposite, misplaced(prefix));
        }
    }

    /** A security setting of another Kafka connector that a channel lacks, as after a change of its connector. */
    private static Optional<IgnoredKey> leftBehind(
            ConfigKey key, ConfigKey attribute, List<ChannelProperties> connected) {
        return connected.stream()
                .filter(channel -> AttributeCheck.kindOf(attribute.text()) == Kind.SECURITY
                        && channel.isEnabled()
                        && channel.value(ConfigKey.dotted(attribute.text())).isEmpty())
                .flatMap(channel -> channel.value(CONNECTOR).stream())
                .filter(KAFKA_CONNECTORS::contains)
                .findFirst()
                .flatMap(connector ->
                        misplaced(MessagingKeys.connector(connector)).check(key, attribute));
    }

    /** Attributes may wait for a connector that only another profile sets. */
    private void addLocal(String channel) {
        String connector = unquoted(MessagingKeys.channel(channel)) + CONNECTOR;
        Rule unconnected = (key, attribute) -> Optional.of(new IgnoredKey(
                key.text(),
                Kind.SETTING,
                "the channel '" + channel + "' is local, because '" + key.spell(connector) + "' is not set."));
        addIfAbsent(channel, prefixes(channel).anyMatch(this::mentionsConnector) ? Rule.ACCEPT : unconnected);
        prefixes(channel).forEach(ofOutbox::add);
    }

    private Optional<IgnoredKey> unsetReference(String key, String channel) {
        Matcher reference = REFERENCE.matcher(all.raw(key).orElse(""));
        if (!reference.matches() || reader.text(reference.group(1)).isPresent()) {
            return Optional.empty();
        }
        String advice = "it refers to a property that is not set, so the channel '" + channel
                + "' is local. If that is intended, give the reference an empty default, as in ${name:}.";
        return Optional.of(new IgnoredKey(key, Kind.SETTING, advice));
    }

    /**
     * Adds a rule for a configured channel that the application does not use. The channel may be another application's,
     * so only a connector of the outbox is reported, and none of its attributes.
     */
    private void addIfUnusedChannel(ConfigKey key) {
        if (!isConnectorKey(key) || rules.keySet().stream().anyMatch(key.head()::is)) {
            return;
        }
        String prefix = key.head().text();
        Optional<ConfigKey> disabling = disabling(key);
        if (disabling.isPresent()) {
            rules.put(prefix, Rule.ACCEPT);
            rules.putIfAbsent(disabling.get().head().text(), Rule.ACCEPT);
        } else if (ofOutbox.stream().noneMatch(known -> Spelling.isTypoOf(prefix, known))) {
            boolean own = knownConnector(key).orElse("").startsWith("outbox-");
            String advice =
                    "no event and no consumer uses that channel. The application's channels are " + channels + ".";
            if (key.matches(OUTGOING + "*." + CONNECTOR)) {
                advice += " To publish to it with Outbox.append, set '" + channelsLine(key) + "'.";
            }
            IgnoredKey unused = new IgnoredKey(key.text(), Kind.CHANNEL, advice);
            rules.put(prefix, (each, attribute) -> own && each.equals(key) ? Optional.of(unused) : Optional.empty());
        }
    }

    /** The setting that adds the channel of an outgoing connector's key to those that are listed already. */
    private String channelsLine(ConfigKey connectorKey) {
        String prefix = unquoted(connectorKey.head().meant());
        String channel = prefix.substring(OUTGOING.length(), prefix.length() - 1);
        String listed = value(Channels.CHANNELS_KEY).map(names -> names + ",").orElse("");
        return Channels.CHANNELS_KEY + "=" + listed + channel;
    }

    private void add(Collection<String> prefixes, Rule rule) {
        prefixes.forEach(prefix -> rules.put(prefix, rule));
        ofOutbox.addAll(prefixes);
    }

    private void addIfAbsent(String channel, Rule rule) {
        Stream.concat(prefixes(channel), prefixes(channel + LOOPBACK))
                .forEach(prefix -> rules.putIfAbsent(prefix, rule));
    }

    private boolean mentionsConnector(String prefix) {
        return connectorKeys.stream()
                .anyMatch(each -> ConfigKey.of(each.getKey()).matches("*" + prefix + CONNECTOR));
    }

    private Optional<String> knownConnector(ConfigKey key) {
        return reader.text(key.text()).flatMap(ChannelProperties::knownConnector);
    }

    private ChannelProperties properties(String prefix) {
        return new ChannelProperties(config, prefix, Map.of());
    }

    private static Rule misplaced(String intendedPrefix) {
        return misplaced(intendedPrefix, Refusal.IN_OWN_FILE);
    }

    private static Rule misplaced(String intendedPrefix, Refusal refusal) {
        return (key, attribute) -> Optional.of(new IgnoredKey(
                key.text(),
                AttributeCheck.kindOf(attribute.text()),
                "did you mean '" + key.spell(intendedPrefix + attribute.text()) + "'?",
                refusal));
    }

    private static boolean isConnectorKey(ConfigKey key) {
        return key.matches(INCOMING + "*." + CONNECTOR) || key.matches(OUTGOING + "*." + CONNECTOR);
    }

    /** A name with a dot stands with and without quotes. */
    private static Stream<String> prefixes(String channel) {
        return Stream.of(MessagingKeys.channel(channel), MessagingKeys.incoming(channel))
                .flatMap(prefix -> Stream.of(prefix, unquoted(prefix)))
                .distinct();
    }

    private static String unquoted(String prefix) {
        return prefix.replace("\"", "");
    }
}
