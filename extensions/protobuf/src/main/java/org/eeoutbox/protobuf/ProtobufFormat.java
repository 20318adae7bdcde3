package org.eeoutbox.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.payload.FormatMismatchException;
import org.eeoutbox.spi.PayloadFormat;
import org.jspecify.annotations.Nullable;

/**
 * The format {@code protobuf}. A payload is the message in Protobuf's binary wire format. Thread-safe.
 *
 * <p>Reading rejects what the parser would change or drop: a number that does not fit, an unknown value of a closed
 * enum, a field of another wire type, and a second value for a singular field or a {@code oneof}.
 */
public final class ProtobufFormat implements PayloadFormat {

    private final Map<Class<?>, Message> prototypes = new ConcurrentHashMap<>();

    /** For the service loader. */
    public ProtobufFormat() {}

    @Override
    public String name() {
        return "protobuf";
    }

    @Override
    public String contentType() {
        return "application/protobuf";
    }

    @Override
    public boolean supports(Class<?> type) {
        return isGenerated(type);
    }

    @Override
    public boolean isGenerated(Class<?> type) {
        return Message.class.isAssignableFrom(type) && !type.isInterface() && type != DynamicMessage.class;
    }

    @Override
    public byte[] serialize(Object event) {
        Message message = (Message) event;
        if (!message.isInitialized()) {
            throw new OutboxPayloadException("An event of class "
                    + event.getClass().getName()
                    + " lacks required fields, so no consumer could read it. Set " + message.findInitializationErrors()
                    + ".");
        }
        return message.toByteArray();
    }

    @Override
    public Object deserialize(byte[] payload, Class<?> type) {
        // No field has the number 0, and the wire formats of the registries begin with that byte.
        if (payload.length > 0 && payload[0] == 0) {
            throw new FormatMismatchException("The payload is not a plain Protobuf message. If a schema registry's"
                    + " serializer has written it, set the incoming channel's 'value.deserializer'.");
        }
        return parse(payload, type, null);
    }

    private Message parse(byte[] payload, Class<?> type, @Nullable Descriptor writer) {
        Message prototype = prototype(type);
        try {
            WireCheck.require(payload, prototype.getDescriptorForType(), writer);
            Message message = prototype.getParserForType().parsePartialFrom(payload);
            if (!message.isInitialized()) {
                throw new FormatMismatchException("The Protobuf message lacks the required fields "
                        + message.findInitializationErrors() + ". Make them optional in the consumer's schema.");
            }
            return message;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Object toKafkaValue(byte[] payload, @Nullable Class<?> type) {
        if (type == null || !isGenerated(type)) {
            throw new OutboxPayloadException(
                    "A Kafka serializer needs the event's Protobuf class. Map that class to the"
                            + " event's type and channel with 'outbox.event.\"<class>\".*'.");
        }
        return deserialize(payload, type);
    }

    @Override
    public Object fromKafkaValue(Object value, Class<?> type) {
        return fromKafkaValue(value, new byte[0], type);
    }

    @Override
    public Object fromKafkaValue(Object value, byte[] record, Class<?> type) {
        String expected = prototype(type).getDescriptorForType().getName();
        if (value instanceof Message message
                && message.getDescriptorForType().getName().equals(expected)) {
            return parse(RegistryRecords.body(message, record), type, message.getDescriptorForType());
        }
        throw new FormatMismatchException("The deserializer has not returned a Protobuf message named " + expected
                + ". Check the channel's 'value.deserializer', or select the consumer's events with @ConsumedEvent.");
    }

    private Message prototype(Class<?> type) {
        return prototypes.computeIfAbsent(type, key -> {
            try {
                return (Message) key.getMethod("getDefaultInstance").invoke(null);
            } catch (ReflectiveOperationException e) {
                throw new OutboxConfigurationException(
                        key.getName() + " has no default instance. Use a class that protoc has generated.", e);
            }
        });
    }
}
