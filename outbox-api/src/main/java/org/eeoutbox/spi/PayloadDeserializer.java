package org.eeoutbox.spi;

import java.lang.reflect.Type;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the payloads of typed consumers; the counterpart of {@link PayloadSerializer}. The default uses JSON-B. A
 * thread-safe CDI bean of this type takes its place.
 */
@NullMarked
public interface PayloadDeserializer {

    /**
     * Reads one payload. An exception fails the delivery; its text is not logged, since it may quote the payload.
     *
     * @param payload the decrypted and upcast bytes
     * @param type a type that the application's code declares, never one that a message names
     * @return an instance of that type
     */
    Object deserialize(byte[] payload, Type type);
}
