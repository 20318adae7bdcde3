package org.eeoutbox.internal.config;

import java.util.Map;

/** The defaults that {@code outbox.defaults} selects, where they differ from those of {@link Setting}. A released set never changes. */
final class DefaultSet {

    private static final Map<Setting, String> SECOND = Map.of(
            Setting.CONSUMER_ON_FAILURE, "park",
            Setting.CONSUMER_TIMEOUT, "1min",
            Setting.CONSUMER_CIRCUIT_BREAKER, "true",
            Setting.PAYLOAD_STRICT, "true",
            Setting.MESSAGING_DERIVED_NAMES, "false",
            Setting.TESTING_PARKING, "true");

    private DefaultSet() {}

    static String defaultOf(Setting setting, ConfigReader config) {
        String second = SECOND.get(setting);
        return second != null && config.get(Setting.DEFAULTS).number() == 2 ? second : setting.fallback();
    }
}
