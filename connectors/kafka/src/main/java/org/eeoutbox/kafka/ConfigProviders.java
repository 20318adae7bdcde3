package org.eeoutbox.kafka;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Resolves references such as {@code ${dir:path:key}} for the plug-ins that the connector creates in place of Kafka's client. */
final class ConfigProviders {

    private ConfigProviders() {}

    /** Returns a modifiable copy. Reads the providers each time. */
    static Map<String, Object> resolve(Map<String, Object> properties) {
        return new HashMap<>(new AbstractConfig(new ConfigDef(), properties, false).originals());
    }
}
