package org.eeoutbox.console;

import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eeoutbox.internal.payload.BinaryPayloads;
import org.eeoutbox.internal.payload.Utf8Text;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.spi.AesGcmProtector;

/**
 * An event's content as text. The console never decrypts, so the operator's role gives no use of the application's keys.
 *
 * @param encoding {@code text}, {@code base64}, or {@code none} for a tombstone
 * @param fingerprint lets a repair notice that the content has changed meanwhile
 */
record Content(
        String contentType, String encoding, String payload, String headers, boolean encrypted, String fingerprint) {

    /** What a browser's text area would alter or hide. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\n\\t]]");

    private static final Pattern TEXTUAL = Pattern.compile("(?i)text/.*|.*(json|xml|yaml).*");

    static Content of(EventContent stored, boolean parked) {
        String type = stored.contentType();
        Optional<byte[]> bytes = stored.payload();
        Optional<String> text = bytes.filter(
                        payload -> isTextual(type, parked) && !BinaryPayloads.isBinary(type, payload))
                .flatMap(Utf8Text::of)
                .filter(CONTROL.asPredicate().negate());
        return new Content(
                type,
                bytes.isEmpty() ? "none" : text.isPresent() ? "text" : "base64",
                text.or(() -> bytes.map(Base64.getEncoder()::encodeToString)).orElse(""),
                stored.headers().orElse("{}"),
                type.equals(AesGcmProtector.CONTENT_TYPE),
                stored.fingerprint());
    }

    /** A record that came without a content type is parked as application/octet-stream. */
    static boolean isTextual(String contentType, boolean parked) {
        return TEXTUAL.matcher(contentType).matches() || (parked && contentType.equals("application/octet-stream"));
    }
}
