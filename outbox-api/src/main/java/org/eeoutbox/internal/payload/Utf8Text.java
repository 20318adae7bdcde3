package org.eeoutbox.internal.payload;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Tells text from binary data. */
public final class Utf8Text {

    private Utf8Text() {}

    /**
     * Decodes bytes without replacing any.
     *
     * @param bytes any bytes
     * @return empty unless they are UTF-8
     */
    public static Optional<String> of(byte[] bytes) {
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
