package org.eeoutbox.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.DateDeserializers.TimestampDeserializer;
import com.fasterxml.jackson.databind.ser.std.DateSerializer;
import java.io.IOException;
import java.sql.Timestamp;
import java.util.Date;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the nanoseconds of a {@link Timestamp}, of which Jackson has only milliseconds. A {@code @JsonFormat} replaces both classes. */
@SuppressWarnings("JavaUtilDate")
final class SqlTimestamps {
    private static final Pattern FRACTION = Pattern.compile("T\\d\\d:\\d\\d:\\d\\d\\.(\\d{4,9})");

    private SqlTimestamps() {}

    static final class Writer extends DateSerializer {
        private static final long serialVersionUID = 1L;

        @Override
        public void serialize(Date value, JsonGenerator generator, SerializerProvider provider) throws IOException {
            if (value instanceof Timestamp time && time.getNanos() % 1_000_000 != 0 && !_asTimestamp(provider)) {
                generator.writeString(time.toInstant().toString());
            } else {
                super.serialize(value, generator, provider);
            }
        }
    }

    static final class Reader extends TimestampDeserializer {
        private static final long serialVersionUID = 1L;

        @Override
        public Timestamp deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            Matcher fraction = FRACTION.matcher(parser.hasToken(JsonToken.VALUE_STRING) ? parser.getText() : "");
            Timestamp time = super.deserialize(parser, context);
            if (fraction.find()) {
                time.setNanos(Integer.parseInt((fraction.group(1) + "00000").substring(0, 9)));
            }
            return time;
        }
    }
}
