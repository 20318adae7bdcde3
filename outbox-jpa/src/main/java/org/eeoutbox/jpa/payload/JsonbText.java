package org.eeoutbox.jpa.payload;

import jakarta.json.bind.Jsonb;
import java.io.Writer;
import org.eeoutbox.internal.payload.WriteLimit;
import org.jspecify.annotations.NullMarked;

/** {@link Jsonb#toJson(Object)} within the thread's {@link WriteLimit}. */
@NullMarked
final class JsonbText {

    private JsonbText() {}

    static String of(Jsonb jsonb, Object value) {
        Writer text = WriteLimit.newText();
        jsonb.toJson(value, text);
        return text.toString();
    }
}
