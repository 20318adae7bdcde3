package org.eeoutbox.internal.relay;

import java.util.Map;
import org.eeoutbox.OutboxEvent;

/** What an event in memory counts towards {@code outbox.relay.batch-bytes}. */
public final class EventBytes {

    private EventBytes() {}

    /**
     * Measures an event.
     *
     * @param event as it was read
     * @return the bytes of its payload, plus the characters of its headers
     */
    public static long of(OutboxEvent event) {
        long bytes = event.message().payloadSize();
        for (Map.Entry<String, String> header : event.message().headers().entrySet()) {
            bytes += header.getKey().length() + header.getValue().length();
        }
        return bytes;
    }
}
