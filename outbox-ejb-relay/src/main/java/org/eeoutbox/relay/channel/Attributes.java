package org.eeoutbox.relay.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.jspecify.annotations.NullMarked;

/** Looks an attribute up at the channel, then at its connector, then in the configuration maps, then in the defaults. */
@NullMarked
record Attributes(Sources sources, String channel, String connector, List<NamedMap> maps, Map<String, String> defaults)
        implements ChannelAttributes {

    /** What all channels share. An unknown identifier gives an empty map. */
    record Sources(Config application, Function<String, Map<String, Object>> maps, Consumer<String> warnings) {

        ConfigReader config() {
            return new ConfigReader(application);
        }

        ChannelProperties properties(String channel) {
            return new ChannelProperties(application, MessagingKeys.channel(channel), Map.of());
        }
    }

    record NamedMap(String identifier, Map<String, Object> values) {}

    @Override
    public Optional<String> value(String attribute) {
        return global(key(attribute))
                .or(() -> mapWith(attribute)
                        .map(map -> String.valueOf(map.values().get(attribute)).strip()))
                .or(() -> Optional.ofNullable(defaults.get(attribute)));
    }

    @Override
    public Optional<String> global(String key) {
        return sources.config().text(key);
    }

    @Override
    public ChannelAttributes withMap(String identifier) {
        List<NamedMap> more = new ArrayList<>(maps);
        more.add(new NamedMap(identifier, sources.maps().apply(identifier)));
        return new Attributes(sources, channel, connector, more, defaults);
    }

    @Override
    public String describe(String attribute) {
        return mapWith(attribute)
                .filter(map -> global(key(attribute)).isEmpty())
                .map(map -> "'" + attribute + "' in the map @Identifier(\"" + map.identifier() + "\")")
                .orElse("'" + key(attribute) + "'");
    }

    @Override
    public int maxInFlight() {
        return RelaySettings.workers(sources.config()) * RelaySettings.batchSize(sources.config());
    }

    @Override
    public void warn(String attribute, String problem) {
        sources.warnings().accept(describe(attribute) + " is " + problem);
    }

    private String key(String attribute) {
        return sources.properties(channel).key(attribute);
    }

    private Optional<NamedMap> mapWith(String attribute) {
        return maps.stream().filter(map -> map.values().get(attribute) != null).findFirst();
    }
}
