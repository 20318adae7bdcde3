package org.eeoutbox.testing.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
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

    /** Duplicates pass; a first delivery out of order fails. */
    static void assertOrder(List<Arrival> arrivals) {
        Map<String, Integer> last = new HashMap<>();
        for (Arrival arrival : arrivals) {
            int sequence = Integer.parseInt(arrival.attributes().get("sequence"));
            int before = last.getOrDefault(arrival.key(), 0);
            assertThat(sequence).as(arrival.key()).isLessThanOrEqualTo(before + 1);
            last.put(arrival.key(), Math.max(before, sequence));
        }
    }
}
