package org.eeoutbox.internal.consumer;

import java.util.HashMap;
import java.util.Map;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A delivered event, independent of its transport.
 *
 * @param metadata its attributes and headers
 * @param payload bytes, or an object that a connector has deserialized; {@code null} for a tombstone
 */
@NullMarked
public record Envelope(EventMetadata metadata, @Nullable Object payload) {

    /** A message of one of the outbox's own connectors, which supplies its {@link Envelope} directly. */
    public interface Carrier {

        /**
         * Returns the message's metadata and payload.
         *
         * @return the event as the connector delivers it; a structured-mode CloudEvent is still wrapped
         */
        Envelope envelope();
    }

    /**
     * Presents a stored event as a broker would deliver it.
     *
     * @param event the event
     * @param source the value of {@code outbox.source}
     * @return a new envelope
     */
    public static Envelope of(OutboxEvent event, String source) {
        Map<String, String> attributes = new HashMap<>();
        new CloudEventAttributes(source).forEach(event, attributes::put);
        OutboxMessage message = event.message();
        attributes.put("datacontenttype", message.contentType());
        return new Envelope(
                EventMetadata.of(attributes, message.headers()),
                message.payload().orElse(null));
    }
}
