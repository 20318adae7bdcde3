package org.eeoutbox.internal.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.spi.KnownKeys;
import org.eeoutbox.spi.MessagingKeys;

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
     * @return the value without surrounding blanks, unless it is a password; empty if it is unset or blank
     */
    public Optional<String> value(String attribute) {
        return Optional.ofNullable(overrides.get(attribute))
                .or(() -> configured(prefix, attribute))
                .or(() -> Optional.ofNullable(inherited.get(attribute)))
                .or(() -> attribute.equals(CONNECTOR)
                        ? Optional.empty()
                        : value(CONNECTOR).flatMap(name -> configured(MessagingKeys.connector(name), attribute)))
                .or(() -> Optional.ofNullable(defaults.get(attribute)));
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

    private Optional<String> configured(String owner, String attribute) {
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
        Set<String> listed = new ConfigReader(config).keys();
        Set<String> attributes = new TreeSet<>(defaults.keySet());
        attributes.addAll(inherited.keySet());
        attributes.addAll(overrides.keySet());
        attributes.add(CONNECTOR);
        prefixes().forEach(each -> {
            String variable = KnownKeys.variable(each);
            for (String key : listed) {
                if (key.startsWith(each)) {
                    attributes.add(key.substring(each.length()));
                } else if (key.regionMatches(true, 0, variable, 0, variable.length())) {
                    attributes.add(key.substring(variable.length())
                            .toLowerCase(Locale.ROOT)
                            .replace('_', '.'));
                }
            }
        });
        return attributes.stream()
                .filter(attribute -> value(attribute).isPresent())
                .map(prefix::concat)
                .toList();
    }

    private Stream<String> prefixes() {
        return Stream.concat(Stream.of(prefix), value(CONNECTOR).map(MessagingKeys::connector).stream());
    }
}
