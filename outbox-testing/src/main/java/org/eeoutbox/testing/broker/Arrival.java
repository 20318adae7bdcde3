package org.eeoutbox.testing.broker;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message as a consumer received it.
 *
 * @param key what keeps an aggregate's events together at this broker, such as the record key or group id
 * @param attributes the CloudEvents attributes, by bare name
 * @param headers the other headers, by the names that the application gave them
 * @param payload null for a tombstone
 */
@SuppressWarnings("ArrayRecordComponent") // Arrivals are compared by id.
public record Arrival(
        String key, Map<String, String> attributes, Map<String, String> headers, byte @Nullable [] payload) {

    /**
     * Identifies the event.
     *
     * @return the attribute {@code id}
     */
    public String id() {
        return Objects.requireNonNull(attributes.get("id"), "The message has no CloudEvents id.");
    }
}
