package org.eeoutbox.relay.messaging;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.config.spi.Converter;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.KafkaHostVerification;

/** A configuration in which some channels have their effective attributes. Other keys are unchanged. Thread-safe. */
public final class MessagingConfig implements Config {

    private static final Pattern CHANNEL_PREFIX =
            Pattern.compile("mp\\.messaging\\.(incoming|outgoing)\\.(\"[^\"]+\"|[^.]+)\\.");

    private final Config base;
    private final List<ChannelProperties> channels;
    private final Set<String> names = new TreeSet<>();

    /**
     * Creates the view.
     *
     * @param base supplies all other keys, and the converters
     * @param channels the channels to complete
     */
    public MessagingConfig(Config base, Collection<ChannelProperties> channels) {
        this.base = base;
        this.channels = List.copyOf(channels);
        base.getPropertyNames().forEach(names::add);
        ConfigKeys listed = new ConfigKeys(base);
        names.removeIf(name -> isMisreadVariable(name, listed));
        // Reactive Messaging would take the unquoted keys of "shop.orders" for those of a channel "shop".
        channels.stream()
                .flatMap(channel -> channel.ownPrefixes().stream().skip(1))
                .forEach(unquoted -> names.removeIf(name -> name.startsWith(unquoted)));
        channels.forEach(channel -> names.addAll(channel.keys()));
    }

    /** Unlists the channels of these connectors; only before the view is shared. Their keys can still be read. */
    MessagingConfig without(Set<String> connectors) {
        if (!connectors.isEmpty()) {
            names.removeIf(name -> {
                Matcher channel = CHANNEL_PREFIX.matcher(name);
                return channel.lookingAt()
                        && getOptionalValue(channel.group() + ChannelProperties.CONNECTOR, String.class)
                                .filter(connectors::contains)
                                .isPresent();
            });
        }
        return this;
    }

    /**
     * SmallRye Config lists {@code ..._ORDER_EVENTS_TOPIC} as {@code ...order.events.topic}. Reactive Messaging would
     * take that for a channel "order", and fail for its lack of a connector.
     */
    private boolean isMisreadVariable(String name, ConfigKeys listed) {
        Matcher apparent = CHANNEL_PREFIX.matcher(name);
        if (!apparent.lookingAt() || !listed.hasVariable(name)) {
            return false;
        }
        boolean exists = getOptionalValue(apparent.group() + ChannelProperties.CONNECTOR, String.class)
                .isPresent();
        return channels.stream()
                .flatMap(channel -> channel.ownPrefixes().stream())
                .anyMatch(ours -> exists
                        ? ConfigKey.variableOf(apparent.group()).is(ours)
                        : ConfigKey.variableOf(name).after(ours).isPresent());
    }

    private Optional<String> effective(String key) {
        return channels.stream()
                .filter(channel -> key.startsWith(channel.prefix()))
                .findFirst()
                .flatMap(channel -> channel.value(key.substring(channel.prefix().length())));
    }

    @Override
    public <T> Optional<T> getOptionalValue(String key, Class<T> type) {
        return effective(key).flatMap(value -> convert(key, value, type)).or(() -> base.getOptionalValue(key, type));
    }

    private <T> Optional<T> convert(String key, String value, Class<T> type) {
        if (value.isEmpty() && key.endsWith(KafkaHostVerification.ATTRIBUTE)) {
            // A converter would drop the empty string, which Kafka needs here.
            return Optional.of(value).filter(type::isInstance).map(type::cast);
        }
        return base.getConverter(type).map(converter -> converter.convert(value));
    }

    @Override
    public <T> T getValue(String key, Class<T> type) {
        return getOptionalValue(key, type).orElseGet(() -> base.getValue(key, type));
    }

    @Override
    public ConfigValue getConfigValue(String key) {
        return effective(key)
                .<ConfigValue>map(value -> new Value(key, value, value, "outbox", 0))
                .orElseGet(() -> base.getConfigValue(key));
    }

    @Override
    public Iterable<String> getPropertyNames() {
        return Collections.unmodifiableSet(names);
    }

    @Override
    public Iterable<ConfigSource> getConfigSources() {
        return base.getConfigSources();
    }

    @Override
    public <T> Optional<Converter<T>> getConverter(Class<T> type) {
        return base.getConverter(type);
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return type.isInstance(this) ? type.cast(this) : base.unwrap(type);
    }

    private record Value(
            String getName, String getValue, String getRawValue, String getSourceName, int getSourceOrdinal)
            implements ConfigValue {}
}
