package org.eeoutbox.internal.config;

import java.util.Locale;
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
        return new ConfigKeys(config).rawInEffect(key).filter(String::isBlank).isPresent();
    }

    /**
     * Tests whether a channel's client would accept any host name.
     *
     * @param channel its effective attributes
     * @return false also if the channel is known not to use TLS
     */
    public static boolean isDisabledOn(ChannelProperties channel) {
        String protocol = channel.value("security.protocol").orElse("");
        return channel.value(ATTRIBUTE).filter(String::isEmpty).isPresent()
                && !protocol.toUpperCase(Locale.ROOT).endsWith("PLAINTEXT");
    }
}
