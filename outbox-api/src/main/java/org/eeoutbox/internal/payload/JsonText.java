package org.eeoutbox.internal.payload;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.NullMarked;

/** Prepares received JSON for a parser. Some producers begin with a byte order mark, which JSON-P rejects in text. */
@NullMarked
public final class JsonText {

    private JsonText() {}

    /**
     * Decodes a payload.
     *
     * @param json in UTF-8
     * @return without a byte order mark
     */
    public static String of(byte[] json) {
        String text = new String(json, UTF_8);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
