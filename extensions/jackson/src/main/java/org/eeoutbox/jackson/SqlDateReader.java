package org.eeoutbox.jackson;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.std.DateDeserializers.SqlDateDeserializer;
import java.io.IOException;
import java.sql.Date;

/** Jackson writes the day of a {@link Date} in the JVM's time zone, but would read it in UTC. */
final class SqlDateReader extends SqlDateDeserializer {

    private static final long serialVersionUID = 1L;

    /** A property with a {@code @JsonFormat} gets a copy of the superclass instead. */
    @Override
    public Date deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        return parser.hasToken(JsonToken.VALUE_STRING) && parser.getText().matches("\\d{4}-\\d\\d-\\d\\d")
                ? Date.valueOf(parser.getText())
                : super.deserialize(parser, context);
    }
}
