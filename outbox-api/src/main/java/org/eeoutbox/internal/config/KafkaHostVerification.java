package org.eeoutbox.internal.config;

import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the empty value that turns off a Kafka client's verification of host names. Every other empty key stays unset, as in
 * MicroProfile Config: a profile removes {@code ssl.keystore.location} that way, and Kafka would try to open the empty path.
 */
@NullMarked
public final class KafkaHostVerification {

    /** The client's property. */
    public static final String ATTRIBUTE = "ssl.endpoint.identification.algorithm";

    private KafkaHostVerification() {}

    /**
     * Tests whether a key is written without a value. An expression does not count, so a missing variable cannot weaken TLS.
     *
     * @param config the application's configuration
     * @param key any full key
     * @return true only for a key that ends with {@link #ATTRIBUTE}
     */
    public static boolean isDisabledBy(Config config, String key) {
        if (!key.endsWith(ATTRIBUTE) || new ConfigReader(config).text(key).isPresent()) {
            return false;
        }
        return Optional.ofNullable(config.getConfigValue(key).getRawValue())
                .or(() -> inSources(config, key))
                .filter(String::isBlank)
                .isPresent();
    }

    /** Payara reports an empty value as missing. */
    private static Optional<String> inSources(Config config, String key) {
        ConfigKeys keys = new ConfigKeys(config);
        return new ConfigReader(config)
                .text(Config.PROFILE)
                .flatMap(profile -> keys.raw("%" + profile + "." + key))
                .or(() -> keys.raw(key));
    }
}
