package org.eeoutbox.relay.messaging;

import static org.eeoutbox.internal.config.ChannelProperties.CONNECTOR;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.relay.messaging.IgnoredKey.Kind;
import org.eeoutbox.spi.KnownKeys;
import org.eeoutbox.spi.MessagingKeys;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.eeoutbox.spi.broker.KnownAttributes;

/**
 * Finds the keys under {@code mp.messaging} that concern the outbox's channels or connectors and have no effect. Each
 * prefix gets a rule, and a key is fine if any rule that applies accepts it: a variable's name does not show where the
 * channel's name ends.
 */
public final class KeyAudit {

    /**
     * The application's channels.
     *
     * @param connected the messaging channels that the outbox publishes to or consumes from
     * @param local the names of those that it delivers in process
     * @param names all names, also those of Reactive Messaging's own channels
     */
    public record Channels(List<ChannelProperties> connected, Set<String> local, Set<String> names) {}

    /** Gets a key and what follows the prefix. */
    private interface Rule extends BiFunction<WrittenKey, String, Optional<IgnoredKey>> {
        Rule ACCEPT = (key, attribute) -> Optional.empty();
    }

    private static final Pattern UNEXPANDED = Pattern.compile("\\$\\{[^:}]+}\\s*");
    private static final List<String> KAFKA_CONNECTORS = List.of("outbox-kafka", "smallrye-kafka", "liberty-kafka");
    private static final String INCOMING = "mp.messaging.incoming.";
    private static final String OUTGOING = "mp.messaging.outgoing.";

    private final Config config;
    private final ConfigReader reader;
    private final List<BrokerBinding> bindings;
    private final Map<String, Rule> rules = new TreeMap<>();

    /** The prefixes whose misspellings are reported. */
    private final Set<String> ofOutbox = new TreeSet<>();

    /** From the sources, since some servers list the keys of other profiles only there. */
    private final List<String> connectorKeys;

    private KeyAudit(Config config, List<BrokerBinding> bindings) {
        this.config = config;
        this.reader = new ConfigReader(config);
        this.bindings = bindings;
        this.connectorKeys = sources()
                .flatMap(source -> Stream.ofNullable(source.getPropertyNames()))
                .flatMap(Set::stream)
                .filter(name -> name.toLowerCase(Locale.ROOT).endsWith(CONNECTOR))
                .toList();
    }

    /** Lists the keys. The bindings come with the highest priority first. */
    public static List<IgnoredKey> run(Config config, Channels channels, List<BrokerBinding> bindings) {
        List<WrittenKey> keys = WrittenKey.all(config);

        KeyAudit audit = new KeyAudit(config, bindings);
        audit.addConnected(channels);
        channels.local().forEach(audit::addLocal);
        channels.names().stream()
                .flatMap(KeyAudit::prefixes)
                .forEach(prefix -> audit.rules.putIfAbsent(prefix, Rule.ACCEPT));
        keys.forEach(key -> audit.addIfUnusedChannel(key, channels.names()));
        return Stream.concat(
                        keys.stream().flatMap(key -> audit.check(key).stream()),
                        channels.local().stream().sorted().flatMap(audit::unexpandedConnectors))
                .toList();
    }

    private static Stream<String> prefixes(String channel) {
        return Stream.of(channel, channel + ChannelProperties.LOOPBACK).flatMap(LostConnectors::prefixes);
    }

    private void addConnected(Channels channels) {
        Map<String, ChannelProperties> all = new TreeMap<>();
        channels.names().stream()
                .flatMap(name -> Stream.of(MessagingKeys.channel(name), MessagingKeys.incoming(name)))
                .forEach(prefix -> all.put(prefix, new ChannelProperties(config, prefix, Map.of())));
        channels.connected().forEach(channel -> all.put(channel.prefix(), channel));
        Map<String, List<ChannelProperties>> byConnector = new TreeMap<>();
        for (ChannelProperties channel : all.values()) {
            channel.value(CONNECTOR)
                    .ifPresent(connector -> byConnector
                            .computeIfAbsent(connector, name -> new ArrayList<>())
                            .add(channel));
        }
        byConnector.forEach((connector, users) -> addConnector(connector, users, channels.connected()));
        KAFKA_CONNECTORS.stream()
                .filter(connector -> !byConnector.containsKey(connector) && !isUsedInAnyProfile(connector))
                .forEach(connector -> rules.putIfAbsent(
                        MessagingKeys.connector(connector),
                        (key, attribute) -> leftBehind(key, attribute, channels.connected())));
    }

    private boolean isUsedInAnyProfile(String connector) {
        return sources()
                .anyMatch(source -> connectorKeys.stream().anyMatch(key -> connector.equals(source.getValue(key))));
    }

    /** A security setting of another Kafka connector that a channel lacks, as after a change of its connector. */
    private static Optional<IgnoredKey> leftBehind(WrittenKey key, String attribute, List<ChannelProperties> channels) {
        if (AttributeCheck.kindOf(attribute) != Kind.SECURITY) {
            return Optional.empty();
        }
        String dotted = attribute.toLowerCase(Locale.ROOT).replace('_', '.');
        return channels.stream()
                .filter(channel -> channel.isEnabled() && channel.value(dotted).isEmpty())
                .flatMap(channel -> channel.value(CONNECTOR).stream())
                .filter(KAFKA_CONNECTORS::contains)
                .findFirst()
                .map(connector -> misplaced(key, MessagingKeys.connector(connector), attribute));
    }

    /** Reactive Messaging's own channels are not checked, but their plug-ins may read the connector's shared keys. */
    private void addConnector(String connector, List<ChannelProperties> users, List<ChannelProperties> connected) {
        List<KnownAttributes> known = new ArrayList<>();
        Set<String> shared = new TreeSet<>();
        for (ChannelProperties channel : users) {
            Optional<KnownAttributes> attributes = knownAttributes(connector, channel);
            attributes.ifPresent(known::add);
            if (channel.isEnabled() && (connected.contains(channel) || connector.startsWith("outbox-"))) {
                boolean incoming = channel.prefix().startsWith(INCOMING);
                Rule rule = attributes
                        .<Rule>map(each -> AttributeCheck.ofChannel(connector, each, incoming)::check)
                        .orElse(Rule.ACCEPT);
                add(channel.ownPrefixes(), rule);
                shared.addAll(channel.sharedPrefixes());
                addUnreadSpelling(channel);
            }
        }
        boolean complete = known.stream().allMatch(KnownAttributes::complete);
        add(
                shared,
                known.isEmpty() ? Rule.ACCEPT : AttributeCheck.ofConnector(connector, known.get(0), complete)::check);
    }

    private Optional<KnownAttributes> knownAttributes(String connector, ChannelProperties channel) {
        Map<String, String> configured = new HashMap<>();
        for (String key : channel.keys()) {
            String attribute = key.substring(channel.prefix().length());
            channel.value(attribute).ifPresent(value -> configured.put(attribute, value));
        }
        try {
            return bindings.stream()
                    .filter(binding -> binding.supports(connector))
                    .findFirst()
                    .flatMap(binding -> binding.knownAttributes(connector, configured));
        } catch (LinkageError e) {
            // The connector reports its missing client, unless the server keeps that to itself.
            return Optional.empty();
        }
    }

    /** The name without its quotes where the connector's key has them, and the direction that the channel lacks. */
    private void addUnreadSpelling(ChannelProperties channel) {
        String prefix = channel.prefix();
        Rule misplaced = (key, attribute) -> Optional.of(misplaced(key, prefix, attribute));
        rules.putIfAbsent(prefix.replace("\"", ""), misplaced);
        String opposite =
                prefix.startsWith(INCOMING) ? prefix.replace(INCOMING, OUTGOING) : prefix.replace(OUTGOING, INCOMING);
        if (!mentionsConnector(opposite) && !mentionsConnector(opposite.replace("\"", ""))) {
            rules.putIfAbsent(opposite, misplaced);
        }
    }

    private void add(Collection<String> prefixes, Rule rule) {
        prefixes.forEach(prefix -> rules.put(prefix, rule));
        ofOutbox.addAll(prefixes);
    }

    /** Attributes may wait for a connector that only another profile sets. */
    private void addLocal(String channel) {
        Rule unconnected = (key, attribute) -> Optional.of(new IgnoredKey(
                key.text(),
                Kind.SETTING,
                "the channel '" + channel + "' is local, because '"
                        + key.spell(MessagingKeys.channel(channel).replace("\"", "") + CONNECTOR) + "' is not set."));
        Rule rule = LostConnectors.prefixes(channel).anyMatch(this::mentionsConnector) ? Rule.ACCEPT : unconnected;
        prefixes(channel).forEach(prefix -> rules.putIfAbsent(prefix, rule));
        LostConnectors.prefixes(channel).forEach(ofOutbox::add);
    }

    /** Reads the sources, because servers drop such a value or expand it to nothing. */
    private Stream<IgnoredKey> unexpandedConnectors(String channel) {
        return LostConnectors.prefixes(channel)
                .map(prefix -> prefix + CONNECTOR)
                .filter(key -> sources()
                        .map(source -> source.getValue(key))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .filter(UNEXPANDED.asMatchPredicate().and(this::isUnset))
                        .isPresent())
                .map(
                        key -> new IgnoredKey(
                                key,
                                Kind.SETTING,
                                "it refers to a property that is not set, so the channel '" + channel
                                        + "' is local. If that is intended, give the reference an empty default, as in ${name:}."));
    }

    private boolean isUnset(String reference) {
        return reader.text(reference.strip().replaceAll("^\\$\\{|}$", "")).isEmpty();
    }

    private Stream<ConfigSource> sources() {
        return StreamSupport.stream(config.getConfigSources().spliterator(), false);
    }

    /** In any profile, and with any value. */
    private boolean mentionsConnector(String prefix) {
        String key = prefix + CONNECTOR;
        String variable = KnownKeys.variable(key);
        return connectorKeys.stream().anyMatch(name -> name.endsWith(key) || name.endsWith(variable));
    }

    /** It may be another application's, so only a connector of the outbox is reported, and none of its attributes. */
    private void addIfUnusedChannel(WrittenKey key, Set<String> names) {
        String prefix = key.head();
        if (!key.denotes(key.text().substring(prefix.length()), CONNECTOR)
                || key.after(INCOMING).or(() -> key.after(OUTGOING)).isEmpty()
                || rules.keySet().stream().anyMatch(known -> key.denotes(prefix, known))) {
            return;
        }
        if (key.isOfDisabledChannel(config)) {
            rules.put(prefix, Rule.ACCEPT);
        } else if (ofOutbox.stream().noneMatch(known -> Typos.isTypoOf(prefix, known))) {
            boolean own = reader.text(key.text())
                    .flatMap(ChannelProperties::knownConnector)
                    .filter(connector -> connector.startsWith("outbox-"))
                    .isPresent();
            IgnoredKey unused = new IgnoredKey(
                    key.text(),
                    Kind.CHANNEL,
                    "no event and no consumer uses that channel. The application's channels are " + new TreeSet<>(names)
                            + ".");
            rules.put(prefix, (each, attribute) -> Optional.of(unused).filter(any -> own && each.equals(key)));
        }
    }

    private Optional<IgnoredKey> check(WrittenKey key) {
        List<Optional<IgnoredKey>> verdicts = rules.entrySet().stream()
                .filter(rule -> key.after(rule.getKey()).isPresent())
                .sorted(Comparator.comparingInt(rule -> -rule.getKey().length()))
                .flatMap(rule -> key.after(rule.getKey()).stream()
                        .map(attribute -> rule.getValue().apply(key, attribute)))
                .toList();
        if (!verdicts.isEmpty()) {
            return verdicts.stream().allMatch(Optional::isPresent) ? verdicts.get(0) : Optional.empty();
        }
        return ofOutbox.stream()
                .sorted(Comparator.comparingInt(prefix -> -prefix.length()))
                .flatMap(prefix -> key.afterTypoOf(prefix).stream()
                        .filter(attribute -> !isReadAs(key, prefix + attribute))
                        .map(attribute -> misplaced(key, prefix, attribute)))
                .findFirst();
    }

    /** Some servers do read a variable that has a hyphen. */
    private boolean isReadAs(WrittenKey key, String intended) {
        String dotted = intended.toLowerCase(Locale.ROOT).replace('_', '.');
        return key.isVariable()
                && KnownKeys.variable(key.text()).equals(KnownKeys.variable(intended))
                && reader.text(key.text()).equals(reader.text(dotted));
    }

    private static IgnoredKey misplaced(WrittenKey key, String prefix, String attribute) {
        return new IgnoredKey(
                key.text(), AttributeCheck.kindOf(attribute), "did you mean '" + key.spell(prefix + attribute) + "'?");
    }
}
