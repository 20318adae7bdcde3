package org.eeoutbox.spi;

import jakarta.json.JsonObject;
import org.jspecify.annotations.NullMarked;

/**
 * Converts a JSON payload from one schema version to the next, before a typed consumer receives it. Implement it as a
 * thread-safe CDI bean, one for each type and version. Upcasters are chained up to the version of the consumer's class.
 */
@NullMarked
public interface Upcaster {

    /**
     * Selects the events.
     *
     * @return their type, such as {@code order.placed}
     */
    String type();

    /**
     * Selects the version.
     *
     * @return the version that {@link #upcast} reads
     */
    int fromVersion();

    /**
     * Converts one payload, outside the consumer's transaction. An exception fails the delivery.
     *
     * @param payload the decrypted payload in {@link #fromVersion()}
     * @return the payload in the following version
     */
    JsonObject upcast(JsonObject payload);
}
