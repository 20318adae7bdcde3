package org.eeoutbox.jpa.payload;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.payload.SharedPayload;
import org.eeoutbox.internal.payload.WriteLimit;

/** Applies {@code outbox.payload.max-bytes} to a message. */
public final class SizeLimit {

    /**
     * Headers count from here on. Kafka's default limit is 48,576 bytes above ours; the rest of that margin is for the
     * key, the CloudEvents attributes and the trace context.
     */
    private static final int HEADER_ALLOWANCE = 40_000;

    /** The two length prefixes of a Kafka header, at most. */
    private static final int HEADER_FRAMING = 5;

    /** Writing stops at this multiple of the limit, because {@link DateTexts} shortens a payload afterwards. */
    private static final long SLACK = 2;

    /** A payload that may be compressed afterwards can take this fraction of the heap. Writing it makes several copies. */
    private static final int HEAP_FRACTION = 16;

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
            String size = message.payloadSize() + " bytes"
                    + (excess == 0 ? "" : ", and " + excess + " of the " + headers + " bytes of its headers count too");
            throw refusal(message.type(), size, maxBytes, beginningOf(message, SLACK * maxBytes));
        }
    }

    /**
     * Lets the outbox's own serializers write an event, and stops them with an {@link OutboxPayloadException} once its payload cannot
     * fit. The result still needs a {@link #check}.
     *
     * @param mayCompress whether the application's code transforms the payload, so that only the heap limits what is written
     */
    public static OutboxMessage whileWriting(
            String type, int maxBytes, boolean mayCompress, Supplier<OutboxMessage> write) {
        long most =
                Math.max(SLACK * maxBytes, mayCompress ? Runtime.getRuntime().maxMemory() / HEAP_FRACTION : 0);
        return WriteLimit.during(
                most, write, beginning -> refusal(type, "more than " + most + " bytes", maxBytes, beginning));
    }

    private static String beginningOf(OutboxMessage message, long most) {
        byte[] payload = SharedPayload.of(message);
        return payload == null
                ? ""
                : new String(payload, 0, (int) Math.min(most, payload.length), StandardCharsets.ISO_8859_1);
    }

    private static OutboxPayloadException refusal(String type, String size, int maxBytes, String beginning) {
        String advice = BYTES_AS_NUMBERS.matcher(beginning).find()
                ? "JSON-B writes a byte[] as an array of numbers, which takes 3 to 4 bytes for each. Send a reference"
                        + " to the data, or a String in Base64."
                : "Send a reference to the data, or raise the limit here and at the broker.";
        return new OutboxPayloadException("The payload of an event of type " + type + " has " + size + "; the limit is "
                + maxBytes + " (outbox.payload.max-bytes). " + advice);
    }
}
