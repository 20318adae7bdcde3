package org.eeoutbox.jpa.payload;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxPayloadException;

/** Applies {@code outbox.payload.max-bytes} to a message. */
public final class SizeLimit {

    /**
     * Headers count from here on. Kafka's default limit is 48,576 bytes above ours; the rest of that margin is for the
     * key, the CloudEvents attributes and the trace context.
     */
    private static final int HEADER_ALLOWANCE = 40_000;

    /** The two length prefixes of a Kafka header, at most. */
    private static final int HEADER_FRAMING = 5;

    /** A long array of numbers without a fourth digit. */
    private static final Pattern BYTES_AS_NUMBERS = Pattern.compile("\\[(?![-,0-9]{0,10000}[0-9]{4})[-,0-9]{10000}");

    private SizeLimit() {}

    private static long size(Map<String, String> headers, String prefix) {
        long size = 0;
        for (Map.Entry<String, String> header : headers.entrySet()) {
            size += HEADER_FRAMING
                    + prefix.length()
                    + header.getKey().length()
                    + header.getValue().getBytes(StandardCharsets.UTF_8).length;
        }
        return size;
    }

    /** Throws {@link OutboxPayloadException} if the message is too large. */
    public static void check(OutboxMessage message, int maxBytes) {
        long headers = size(message.headers(), "") + size(message.extensions(), "ce_");
        long excess = Math.max(0, headers - HEADER_ALLOWANCE);
        if (message.payloadSize() + excess > maxBytes) {
            throw new OutboxPayloadException("The payload of an event of type " + message.type() + " has "
                    + message.payloadSize() + " bytes"
                    + (excess == 0 ? "" : ", and " + excess + " of the " + headers + " bytes of its headers count too")
                    + "; the limit is " + maxBytes + " (outbox.payload.max-bytes). " + adviceFor(message));
        }
    }

    private static String adviceFor(OutboxMessage message) {
        String text = new String(message.payload().orElseGet(() -> new byte[0]), StandardCharsets.ISO_8859_1);
        return BYTES_AS_NUMBERS.matcher(text).find()
                ? "JSON-B writes a byte[] as an array of numbers, which takes 3 to 4 bytes for each. Send a reference"
                        + " to the data, or a String in Base64."
                : "Send a reference to the data, or raise the limit here and at the broker.";
    }
}
