package org.eeoutbox.internal.relay;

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
        return event.message().payloadSize() + HeaderLength.of(event.message().headers());
    }
}
