package org.eeoutbox.spi;

import java.util.List;

/**
 * Turns an event object into the exact bytes that are stored and published. The default writes JSON by JSON-B, records
 * included; a CDI bean of this type with the scope {@code @ApplicationScoped} takes its place.
 *
 * <p>Called inside {@code fire}, on the caller's thread and in its transaction; must be safe for use by several
 * threads and must not touch the transaction.
 */
public interface PayloadSerializer {

    /**
     * The media type of what {@link #serialize(Object)} makes.
     *
     * @return such as {@code "application/json"}
     */
    String contentType();

    /**
     * Writes one event.
     *
     * @param event the object that was fired
     * @return its bytes; {@code null} for a tombstone
     * @throws RuntimeException if the event has no such form; the caller of {@code fire} gets it as the cause of an
     *     {@link org.eeoutbox.OutboxPayloadException}
     */
    byte[] serialize(Object event);

    /**
     * Checks an event class at deployment. The outbox logs each result as the warning OUTBOX-108.
     *
     * @param eventClass a class of events that the application may fire
     * @return one message for each part that a consumer would not get as it was fired, with the fix; by default none
     */
    default List<String> warnings(Class<?> eventClass) {
        return List.of();
    }
}
