package org.eeoutbox.internal.config;

import java.util.List;
import java.util.Locale;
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

/**
 * The effective attributes of one messaging channel: its own, then its connector's, then the defaults. Thread-safe.
 *
 * @param config the application's configuration
 * @param prefix what the channel's keys begin with; see {@link MessagingKeys}
 * @param defaults values by attribute name, which may include {@code connector}
 * @param inherited values by attribute name that rank between the channel's keys and the connector's
 * @param overrides values by bare name that replace what the application has configured
 */
public record ChannelProperties(
        Config config,
        String prefix,
        Map<String, String> defaults,
        Map<String, String> inherited,
        Map<String, String> overrides) {

    /** The attribute that names the connector. */
    public static final String CONNECTOR = "connector";

    /** Ends the name of the incoming channel on which an application receives what it publishes. */
    public static final String LOOPBACK = "-loopback";

    private static final Pattern KNOWN_CONNECTOR =
            Pattern.compile("(?i)(outbox|smallrye|liberty)[-_. ]?(kafka|amqp|jms|rabbitmq)");

    /**
     * Describes a channel that inherits nothing.
     *
     * @param config the application's configuration
     * @param prefix what the channel's keys begin with
     * @param defaults values by attribute name
     */
    public ChannelProperties(Config config, String prefix, Map<String, String> defaults) {
        this(config, prefix, defaults, Map.of());
    }

    /**
     * Creates a channel without overrides.
     *
     * @param config the application's configuration
     * @param prefix what the channel's keys begin with
     * @param defaults values by bare name, below all others
     * @param inherited values by bare name, above those of the connector
     */
    public ChannelProperties(
            Config config, String prefix, Map<String, String> defaults, Map<String, String> inherited) {
        this(config, prefix, defaults, inherited, Map.of());
    }

    /**
     * Reads an attribute.
     *
     * @param attribute a bare name, such as {@code topic}
     * @return the value without surrounding blanks, unless it is a password; empty if it is unset or blank, apart from
     *     {@link KafkaHostVerification}
     */
    public Optional<String> value(String attribute) {
        return Optional.ofNullable(overrides.get(attribute))
                .or(() -> configured(ownPrefixes(), attribute))
                .map(value ->
                        attribute.equals(CONNECTOR) ? knownConnector(value).orElse(value) : value)
                .or(() -> Optional.ofNullable(inherited.get(attribute)))
                .or(() -> attribute.equals(CONNECTOR) ? Optional.empty() : configured(sharedPrefixes(), attribute))
                .or(() -> SharedKafkaLogin.value(this, attribute))
                .or(() -> Optional.ofNullable(defaults.get(attribute)));
    }

    /**
     * Recognises a connector of the outbox or of a server, whatever its case and punctuation.
     *
     * @param written the value of a {@code connector} attribute
     * @return the connector's name; empty for any other connector
     */
    public static Optional<String> knownConnector(String written) {
        Matcher name = KNOWN_CONNECTOR.matcher(written);
        return name.matches()
                ? Optional.of((name.group(1) + "-" + name.group(2)).toLowerCase(Locale.ROOT))
                : Optional.empty();
    }

    /**
     * Locates an attribute.
     *
     * @param attribute a bare name
     * @return the key that sets it, or else the channel's key that would
     */
    public String key(String attribute) {
        return prefixes()
                .map(each -> each + attribute)
                .filter(key -> new ConfigReader(config).text(key).isPresent())
                .findFirst()
                .orElse(prefix + attribute);
    }

    /**
     * Lists what the channel's own keys begin with. A name with a dot needs no quotes if its {@code connector} key has
     * none; a loopback channel follows its outgoing one. Beside a quoted connector, unquoted keys have never been read,
     * and reading one such as {@code group.id} would replay a topic.
     *
     * @return {@link #prefix}, and perhaps the same without quotes
     */
    public List<String> ownPrefixes() {
        int quote = prefix.indexOf('"');
        if (quote == prefix.lastIndexOf('"')) {
            return List.of(prefix);
        }
        String name = prefix.substring(quote + 1, prefix.lastIndexOf('"'));
        List<String> quoted = name.endsWith(LOOPBACK)
                ? List.of(prefix, MessagingKeys.channel(name.substring(0, name.length() - LOOPBACK.length())))
                : List.of(prefix, MessagingKeys.channel(name));
        List<String> unquoted =
                quoted.stream().map(each -> each.replace("\"", "")).toList();
        return configured(quoted, CONNECTOR).isEmpty()
                        && configured(unquoted, CONNECTOR).isPresent()
                ? List.of(prefix, unquoted.get(0))
                : List.of(prefix);
    }

    /**
     * Lists what the keys of the channel's connector begin with.
     *
     * @return the prefix for the connector's name, and for that name as the channel spells it; empty without a connector
     */
    public List<String> sharedPrefixes() {
        return Stream.concat(value(CONNECTOR).stream(), configured(ownPrefixes(), CONNECTOR).stream())
                .distinct()
                .map(MessagingKeys::connector)
                .toList();
    }

    /**
     * Reads the attribute {@code enabled}.
     *
     * @return true unless it switches the channel off
     */
    public boolean isEnabled() {
        return value("enabled")
                .map(config.getConverter(Boolean.class).orElseThrow()::convert)
                .orElse(true);
    }

    private Optional<String> configured(List<String> owners, String attribute) {
        return owners.stream()
                .flatMap(owner -> configured(owner, attribute).stream())
                .findFirst();
    }

    private Optional<String> configured(String owner, String attribute) {
        if (KafkaHostVerification.isDisabledBy(config, owner + attribute)
                && value(CONNECTOR).orElse("").contains("kafka")) {
            return Optional.of("");
        }
        return attribute.toLowerCase(Locale.ROOT).contains("password")
                ? config.getOptionalValue(owner + attribute, String.class)
                : new ConfigReader(config).text(owner + attribute);
    }

    /**
     * Lists the attributes. Kafka's connectors pass on only what is listed.
     *
     * @return the full key of each attribute that has a value
     */
    public List<String> keys() {
        return attributes().keySet().stream().map(prefix::concat).toList();
    }

    /**
     * Reads all attributes.
     *
     * @return the values by bare name, sorted; for a disabled channel, without those whose expression cannot be resolved
     */
    public Map<String, String> attributes() {
        Set<String> names = new TreeSet<>(defaults.keySet());
        names.addAll(inherited.keySet());
        names.addAll(overrides.keySet());
        names.addAll(SharedKafkaLogin.of(this).keySet());
        names.add(CONNECTOR);
        List<String> prefixes = prefixes().toList();
        for (String listed : new ConfigKeys(config).names()) {
            prefixes.forEach(each -> ConfigKey.of(listed).after(each).ifPresent(rest -> names.add(rest.meant())));
        }
        Map<String, String> attributes = new TreeMap<>();
        for (String name : names) {
            try {
                value(name).ifPresent(value -> attributes.put(name, value));
            } catch (NoSuchElementException | IllegalArgumentException unresolved) {
                if (isEnabled()) {
                    throw unresolved;
                }
            }
        }
        return attributes;
    }

    Stream<String> prefixes() {
        return Stream.concat(ownPrefixes().stream(), sharedPrefixes().stream());
    }
}
