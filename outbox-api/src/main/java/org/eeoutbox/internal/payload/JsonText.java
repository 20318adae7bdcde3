package org.eeoutbox.internal.payload;

import java.util.Optional;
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
     * @throws FormatMismatchException if it is not UTF-8
     * @throws MessageTooLargeException if it exceeds {@link HeapLimit#PARSE}
     */
    public static String of(byte[] json) {
        HeapLimit.PARSE.check(json);
        return withoutMark(Utf8Text.require(json));
    }

    /**
     * Decodes what may be a payload of another format.
     *
     * @param json any bytes
     * @return without a byte order mark; empty unless they are UTF-8
     */
    public static Optional<String> ifUtf8(byte[] json) {
        return Utf8Text.of(json).map(JsonText::withoutMark);
    }

    private static String withoutMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
