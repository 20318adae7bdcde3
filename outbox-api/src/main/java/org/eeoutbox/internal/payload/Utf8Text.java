package org.eeoutbox.internal.payload;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Tells text from binary data. */
public final class Utf8Text {

    private static final char REPLACEMENT = 0xFFFD;

    private Utf8Text() {}

    /**
     * Decodes a payload. Its content type's charset is not used: a repair, an upcaster and a connector that has decoded the text
     * all yield UTF-8, and keep the content type.
     *
     * @param payload the bytes of a text
     * @return that text
     * @throws FormatMismatchException if they are not UTF-8
     */
    public static String require(byte[] payload) {
        return of(payload)
                .orElseThrow(() -> new FormatMismatchException("The payload is not UTF-8 text. Let its producer"
                        + " send UTF-8, or take a byte[] and decode it in the consumer. Other formats need a PayloadDeserializer"
                        + " bean, or a PayloadFormat such as outbox-avro."));
    }

    /**
     * Decodes bytes without replacing any.
     *
     * @param bytes any bytes
     * @return empty unless they are UTF-8
     */
    public static Optional<String> of(byte[] bytes) {
        // Unlike a decoder, this needs no buffer of twice the size. It replaces whatever is malformed.
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) < 0) {
            return Optional.of(text);
        }
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString());
        } catch (CharacterCodingException binary) {
            return Optional.empty();
        }
    }
}
