package org.eeoutbox.operations;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What an event carries, exactly as it is stored: it need not be what a reader expects. */
public final class EventContent {

    private static final int FINGERPRINT_BYTES = 8;

    private final String contentType;
    private final byte[] payload;
    private final String headers;

    /**
     * Content as it is stored.
     *
     * @param contentType the media type of the payload
     * @param payload the bytes; copied; {@code null} for a tombstone
     * @param headers the column as it is; {@code null} if there are none
     */
    public EventContent(String contentType, byte[] payload, String headers) {
        this.contentType = contentType;
        this.payload = payload == null ? null : payload.clone();
        this.headers = headers;
    }

    /**
     * The media type of the payload.
     *
     * @return such as {@code application/json}
     */
    public String contentType() {
        return contentType;
    }

    /**
     * The bytes that are published.
     *
     * @return a copy; empty for a tombstone
     */
    public Optional<byte[]> payload() {
        return Optional.ofNullable(payload).map(byte[]::clone);
    }

    /**
     * What travels beside the payload, as it is stored.
     *
     * @return a JSON object of strings, unless the column was damaged; empty if there are no headers
     */
    public Optional<String> headers() {
        return Optional.ofNullable(headers);
    }

    /**
     * Identifies this content for {@link Repair#ifUnchanged}. It is a hash of the content type, the payload and the headers, so
     * protect it like them: a short payload can be guessed from it.
     *
     * @return a text of letters and digits, which is equal for equal content
     */
    public String fingerprint() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            add(digest, contentType.getBytes(StandardCharsets.UTF_8));
            add(digest, payload);
            add(digest, headers().orElse("{}").getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest.digest(), 0, FINGERPRINT_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform must provide SHA-256.", e);
        }
    }

    /** The length separates the parts, and distinguishes a tombstone from an empty payload. */
    private static void add(MessageDigest digest, byte @Nullable [] part) {
        digest.update(((part == null ? -1 : part.length) + ":").getBytes(StandardCharsets.US_ASCII));
        if (part != null) {
            digest.update(part);
        }
    }

    /**
     * Tells sizes only.
     *
     * @return neither payload nor headers
     */
    @Override
    public String toString() {
        return "EventContent[" + contentType + ", " + (payload == null ? "tombstone" : payload.length + " bytes") + "]";
    }
}
