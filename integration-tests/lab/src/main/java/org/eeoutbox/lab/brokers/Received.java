package org.eeoutbox.lab.brokers;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A message read from a broker.
 *
 * @param topic where it was published
 * @param key the aggregate id
 * @param id the header {@code ce_id}
 * @param sequence the header {@code ce_sequence}
 * @param payload the body, decoded as UTF-8
 * @param position identifies the message in reports
 */
public record Received(
        String topic,
        @Nullable String key,
        @Nullable String id,
        @Nullable String sequence,
        String payload,
        String position) {

    static String text(byte @Nullable [] body) {
        return body == null ? "" : new String(body, StandardCharsets.UTF_8);
    }
}
