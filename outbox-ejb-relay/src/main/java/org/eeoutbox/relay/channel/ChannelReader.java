package org.eeoutbox.relay.channel;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.eeoutbox.spi.broker.DestinationTemplate;

/** Finds each channel's broker binding and lets it validate the channel. */
final class ChannelReader {

    private static final Pattern DOLLAR_PLACEHOLDER = Pattern.compile("(?i)\\$\\{((?:aggregate|event)?[._-]?type)}");
    private static final String NO_DOLLAR = "free of unset properties; write {aggregateType} and {eventType} without $";

    private final Config config;
    private final ConfigKeys keys;
    private final Attributes.Sources sources;
    private final List<BrokerBinding> bindings = bindings();
    private final Predicate<String> takesDefaults;

    ChannelReader(Config config, Function<String, Map<String, Object>> maps, Consumer<String> warnings) {
        this(config, maps, warnings, connector -> true);
    }

    /** Where defaults cannot reach the connector, the application has to set everything that is required. */
    ChannelReader(
            Config config,
            Function<String, Map<String, Object>> maps,
            Consumer<String> warnings,
            Predicate<String> takesDefaults) {
        this.takesDefaults = takesDefaults;
        this.config = config;
        this.keys = new ConfigKeys(config);
        this.sources = new Attributes.Sources(config, maps, warnings);
    }

    /** All that are registered, the highest priority first. */
    static List<BrokerBinding> bindings() {
        return ServiceLoader.load(BrokerBinding.class, ApplicationLoader.of(ChannelReader.class)).stream()
                .map(ServiceLoader.Provider::get)
                .sorted(Comparator.comparingInt(BrokerBinding::priority).reversed())
                .toList();
    }

    /**
     * Reads and checks one channel.
     *
     * @throws OutboxConfigurationException at the first attribute that will not do
     */
    ChannelSettings read(String channel) {
        ChannelProperties properties = sources.properties(channel);
        String key = properties.key(ChannelProperties.CONNECTOR);
        String connector = properties
                .value(ChannelProperties.CONNECTOR)
                .orElseThrow(
                        () -> new OutboxConfigurationException(
                                "Events are published on the channel '" + channel + "', which has no connector: set '"
                                        + key
                                        + "', such as outbox-kafka, add an @Incoming"
                                        + " consumer for local delivery, or give the events another"
                                        + " channel: in @Outboxed, in 'outbox.event...', or with 'outbox.default-channel'."
                                        + " If you have removed their last consumer, stop firing them, and remove their @Outboxed and the channel's keys."));
        boolean withDefaults = takesDefaults.test(connector);
        if (!withDefaults) {
            requireListed(MessagingKeys.channel(channel), key);
        }
        for (String prefix : properties.ownPrefixes()) {
            requireNoDollar(prefix);
            requireExpanded(prefix + DestinationTemplate.ATTRIBUTE);
        }
        try {
            BrokerBinding binding = binding(key, connector);
            Attributes configured = new Attributes(sources, channel, connector, List.of(), Map.of());
            Map<String, String> defaults = withDefaults ? Map.copyOf(binding.channelDefaults(configured)) : Map.of();
            Attributes completed = new Attributes(sources, channel, connector, List.of(), defaults);
            return new ChannelSettings(channel, connector, binding.bind(completed), defaults);
        } catch (NoClassDefFoundError e) {
            throw new OutboxConfigurationException("'" + key + "' is '" + connector
                    + "', whose client library is missing (" + e.getMessage() + "); add it to the application.");
        }
    }

    private BrokerBinding binding(String key, String connector) {
        List<BrokerBinding> found =
                bindings.stream().filter(each -> each.supports(connector)).toList();
        if (found.isEmpty()) {
            String known = bindings.stream().map(BrokerBinding::name).distinct().collect(Collectors.joining(" or "));
            throw ConfigReader.invalid(key, connector, "a connector for " + known + UnsafeConnectors.advice(connector));
        }
        if (found.size() > 1 && found.get(0).priority() == found.get(1).priority()) {
            throw new OutboxConfigurationException("The connector '" + connector + "' has two broker bindings, "
                    + found.subList(0, 2) + "; remove one, or give it another priority.");
        }
        return found.get(0);
    }

    /** Reads the sources, because Payara silently expands an unset property to nothing. */
    private void requireNoDollar(String prefix) {
        for (String attribute :
                List.of(DestinationTemplate.ATTRIBUTE, "destination", "routing-key", "topic", "address")) {
            String key = prefix + attribute;
            String raw = keys.raw(key).orElse("");
            if (DOLLAR_PLACEHOLDER
                    .matcher(raw)
                    .results()
                    .anyMatch(found -> sources.config().text(found.group(1)).isEmpty())) {
                throw ConfigReader.invalid(key, raw, NO_DOLLAR);
            }
        }
    }

    /** Config hides a value with an unknown expression, which would send all events to the default destination. */
    private void requireExpanded(String key) {
        if (sources.config().text(key).isEmpty() && keys.names().contains(key)) {
            String raw = config.getConfigValue(key).getRawValue();
            if (raw != null && raw.matches(".*\\$\\{[^:}]*}.*")) {
                throw ConfigReader.invalid(key, raw, NO_DOLLAR);
            }
        }
    }

    /** Reactive Messaging goes by the list of keys, where some servers have environment variables only as written. */
    private void requireListed(String prefix, String key) {
        for (String listed : config.getPropertyNames()) {
            if (listed.startsWith(prefix)) {
                return;
            }
        }
        throw new OutboxConfigurationException("'" + key + "' is set only by an environment variable, so Reactive"
                + " Messaging does not discover the channel on this server. Write that key into"
                + " META-INF/microprofile-config.properties; variables may set everything else, and override it.");
    }
}
