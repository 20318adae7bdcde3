package org.eeoutbox.relay.channel;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.ConfigValue;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.config.spi.Converter;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.relay.messaging.MessagingConfig;

/**
 * A channel's attributes by their names alone, as a connector asks for them: those of the channel, and then those that all
 * channels of the connector share. Nothing else, as a variable that is called HOST is not meant for it. Each is looked up
 * when it is asked for, since an environment variable has other names than its key; some servers list it as it is written.
 *
 * @param config that of the application
 * @param given what the connector is told without a key
 * @param prefixes what the keys begin with, the nearest first
 */
record ChannelConfig(Config config, Map<String, String> given, List<String> prefixes) implements Config {

    static Config of(ChannelSettings channel, Map<String, String> overrides) {
        Config config = ConfigProvider.getConfig(ApplicationLoader.of(ChannelConfig.class));
        return of(channel.name(), channel.properties(config), overrides);
    }

    static Config of(String name, ChannelProperties channel, Map<String, String> overrides) {
        Map<String, String> given = new HashMap<>(overrides);
        given.put("channel-name", name);
        return new ChannelConfig(
                new MessagingConfig(channel.config(), List.of(channel)),
                given,
                List.of(
                        channel.prefix(),
                        MessagingKeys.connector(channel.value("connector").orElseThrow())));
    }

    @Override
    public <T> Optional<T> getOptionalValue(String name, Class<T> type) {
        String told = given.get(name);
        if (told != null) {
            return config.getConverter(type).map(converter -> converter.convert(told));
        }
        return prefixes.stream()
                .flatMap(prefix -> config.getOptionalValue(prefix + name, type).stream())
                .findFirst();
    }

    @Override
    public <T> T getValue(String name, Class<T> type) {
        return getOptionalValue(name, type)
                .orElseThrow(() -> new NoSuchElementException("There is no value for any of " + prefixes + name));
    }

    @Override
    public ConfigValue getConfigValue(String name) {
        return prefixes.stream()
                .map(prefix -> config.getConfigValue(prefix + name))
                .filter(value -> value.getValue() != null)
                .findFirst()
                .orElseGet(() -> config.getConfigValue(prefixes.get(0) + name));
    }

    @Override
    public Iterable<String> getPropertyNames() {
        Set<String> names = new HashSet<>(given.keySet());
        for (String prefix : prefixes) {
            for (String key : config.getPropertyNames()) {
                ConfigKey.of(key).after(prefix).ifPresent(name -> names.add(name.text()));
            }
        }
        return names;
    }

    @Override
    public Iterable<ConfigSource> getConfigSources() {
        return config.getConfigSources();
    }

    @Override
    public <T> Optional<Converter<T>> getConverter(Class<T> type) {
        return config.getConverter(type);
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return type.isInstance(this) ? type.cast(this) : config.unwrap(type);
    }
}
