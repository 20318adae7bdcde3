package org.eeoutbox.internal.relay;

import java.util.Map;
import org.eeoutbox.OutboxMessage;

/** Measures headers as {@link OutboxMessage#MAX_HEADERS} counts them. */
public final class HeaderLength {

    private HeaderLength() {}

    /**
     * Adds up the characters of all names and values.
     *
     * @param headers by name
     * @return their total length
     */
    public static long of(Map<String, String> headers) {
        long length = 0;
        for (Map.Entry<String, String> header : headers.entrySet()) {
            length += header.getKey().length() + header.getValue().length();
        }
        return length;
    }

    /**
     * Checks headers against the limit, which only a parked copy may exceed.
     *
     * @param headers by name
     * @return whether they have at most {@link OutboxMessage#MAX_HEADERS} characters
     */
    public static boolean fits(Map<String, String> headers) {
        return of(headers) <= OutboxMessage.MAX_HEADERS;
    }
}
