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

    /** What set 3 adds to set 2. The delays level off at 225 seconds on average, so 400 attempts take about a day. */
    private static final Map<Setting, String> THIRD =
            Map.of(Setting.CONSUMER_ATTEMPTS_MAX, "400", Setting.PAYLOAD_STRICT_CONSUMERS, "true");

    private DefaultSet() {}

    static String defaultOf(Setting setting, ConfigReader config) {
        String third = THIRD.get(setting);
        if (third != null && config.get(Setting.DEFAULTS).number() >= 3) {
            return third;
        }
        String second = SECOND.get(setting);
        return second != null && config.get(Setting.DEFAULTS).number() >= 2 ? second : setting.fallback();
    }
}
