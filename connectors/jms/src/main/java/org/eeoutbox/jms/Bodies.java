package org.eeoutbox.jms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.Collections;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/** Reads the body of each type of JMS message. */
final class Bodies {

    /** Fails in the consumer like any unreadable payload. JMS gives out the bytes only by deserializing them. */
    private record SerializedObject() {}

    private Bodies() {}

    /** Bytes or text; a map or a stream as JSON in UTF-8; null if there is no body. */
    static @Nullable Object read(Message message) throws JMSException {
        if (message instanceof BytesMessage bytes) {
            byte[] body = new byte[Math.toIntExact(bytes.getBodyLength())];
            bytes.readBytes(body);
            return body;
        }
        if (message instanceof TextMessage text) {
            return text.getText();
        }
        if (message instanceof MapMessage map) {
            return object(map).toString().getBytes(UTF_8);
        }
        if (message instanceof StreamMessage stream) {
            return array(stream).toString().getBytes(UTF_8);
        }
        return message instanceof ObjectMessage ? new SerializedObject() : null;
    }

    private static JsonValue object(MapMessage map) throws JMSException {
        JsonObjectBuilder object = jsonp().createObjectBuilder();
        Enumeration<?> names = map.getMapNames();
        for (Object name : Collections.list(names)) {
            object.add(name.toString(), json(map.getObject(name.toString())));
        }
        return object.build();
    }

    private static JsonValue array(StreamMessage stream) throws JMSException {
        JsonArrayBuilder array = jsonp().createArrayBuilder();
        try {
            while (true) {
                array.add(json(stream.readObject()));
            }
        } catch (MessageEOFException end) {
            return array.build();
        }
    }

    private static JsonValue json(@Nullable Object value) {
        if (value == null) {
            return JsonValue.NULL;
        }
        if (value instanceof Boolean flag) {
            return flag ? JsonValue.TRUE : JsonValue.FALSE;
        }
        if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            return jsonp().createValue(new BigDecimal(number.toString()));
        }
        return jsonp().createValue(
                        value instanceof byte[] bytes ? Base64.getEncoder().encodeToString(bytes) : value.toString());
    }
}
