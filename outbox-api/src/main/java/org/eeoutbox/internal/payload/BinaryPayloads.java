package org.eeoutbox.internal.payload;

import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognises payloads that tools must not show as text. Avro and Protobuf are often valid UTF-8 by chance. */
public final class BinaryPayloads {

    private static final Pattern TEXTUAL = Pattern.compile("(?i)text/.*|.*(json|xml|yaml).*");
    private static final Pattern BINARY = Pattern.compile("(?i).*(avro|proto|aes-gcm).*");

    private BinaryPayloads() {}

    /**
     * Decides by the content type, or by control characters if that is neither textual nor known to be binary.
     *
     * @param contentType the stored content type
     * @param payload the stored bytes
     * @return whether the payload is binary, even if it is valid UTF-8
     */
    public static boolean isBinary(String contentType, byte[] payload) {
        return !TEXTUAL.matcher(contentType).matches()
                && (BINARY.matcher(contentType).matches()
                        || IntStream.range(0, payload.length).anyMatch(i -> isControl(payload[i], i == 0)));
    }

    /** A Protobuf message whose first field is a string begins with a line feed. */
    private static boolean isControl(byte value, boolean first) {
        return value >= 0 && Character.isISOControl(value) && (first || "\t\n\r".indexOf(value) < 0);
    }
}
