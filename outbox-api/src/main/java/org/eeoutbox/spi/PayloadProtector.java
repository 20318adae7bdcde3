package org.eeoutbox.spi;

import org.eeoutbox.OutboxPayloadException;

/**
 * Makes payloads with {@link org.eeoutbox.Sensitive} content unreadable before they are stored. A CDI bean of this type
 * is taken, otherwise {@link AesGcmProtector} if {@value AesGcmProtector#KEYS_KEY} is set.
 *
 * <p>Called inside {@code fire}, on the caller's thread and in its transaction; must be safe for use by several threads
 * and must not touch the transaction.
 */
public interface PayloadProtector {

    /**
     * The media type of what {@link #protect} makes.
     *
     * @return such as {@code "application/octet-stream"}
     */
    String contentType();

    /**
     * Protects one payload.
     *
     * @param payload what would be stored otherwise
     * @return what is stored and published instead, not null
     * @throws RuntimeException if that is not possible; the caller of {@code fire} gets it as the cause of an
     *     {@link org.eeoutbox.OutboxPayloadException}
     */
    byte[] protect(byte[] payload);

    /**
     * Reverses {@link #protect} for typed consumers, on their threads.
     *
     * @param payload what was published with {@link #contentType()}
     * @return the original bytes
     * @throws OutboxPayloadException if that is not possible; by default always
     */
    default byte[] reveal(byte[] payload) {
        throw new OutboxPayloadException(getClass().getName() + " cannot decrypt. Override its method reveal.");
    }
}
