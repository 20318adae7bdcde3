package org.eeoutbox.relay.kafka;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.jspecify.annotations.NullMarked;

/**
 * A version of kafka-clients.
 *
 * @param text such as {@code 3.9.1}; empty if it is not known
 */
@NullMarked
record ClientVersion(String text) {

    /** From 2.8.0, up to the fixes in 3.9.2, 4.0.2 and 4.1.2. A vendor's build has a suffix. */
    private static final Pattern KAFKA_19012 =
            Pattern.compile("(2\\.8|3\\.[0-8])\\.\\d+([.-].*)?|(3\\.9|4\\.[01])\\.[01]([.-].*)?");

    /** The version that the application uses, which may be the server's. */
    static ClientVersion loaded() {
        Properties properties = new Properties();
        try (InputStream in = ProducerConfig.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException unreadable) {
            return new ClientVersion("");
        }
        return new ClientVersion(properties.getProperty("version", "").strip());
    }

    /**
     * Whether the producer gives an expired batch's buffer to another batch while the first is still being written to the socket.
     * The second batch's records then arrive in the first one's topic. Only buffers of {@code batch.size} bytes are reused.
     */
    boolean reusesBuffersInFlight() {
        return KAFKA_19012.matcher(text).matches();
    }
}
