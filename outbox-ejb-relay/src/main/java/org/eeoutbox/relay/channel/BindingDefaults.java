package org.eeoutbox.relay.channel;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The defaults of all broker bindings, below every usual configuration source. Not for use by applications. */
@NullMarked
public final class BindingDefaults implements ConfigSource {

    private final Map<String, String> values = new HashMap<>(Map.of(CONFIG_ORDINAL, "10"));

    /** For the service loader. */
    public BindingDefaults() {
        ChannelReader.bindings().forEach(binding -> binding.defaults().forEach(values::putIfAbsent));
    }

    @Override
    public Set<String> getPropertyNames() {
        return Set.copyOf(values.keySet());
    }

    @Override
    public @Nullable String getValue(String key) {
        return values.get(key);
    }

    @Override
    public String getName() {
        return "outbox-broker-defaults";
    }
}
