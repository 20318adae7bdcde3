package org.eeoutbox.spi;

import java.util.Set;
import org.eeoutbox.OutboxPayloadException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A payload format for some of an application's event classes or channels. Register an implementation, with a public
 * constructor without parameters, in {@code META-INF/services/org.eeoutbox.spi.PayloadFormat}. It must be thread-safe, and may
 * be instantiated several times.
 *
 * <p>A payload must be readable without a schema registry, also by a later version of its class, since rows outlive a
 * deployment. It must never decide which class is loaded.
 */
@NullMarked
public interface PayloadFormat extends PayloadSerializer {

    /**
     * Names the format in the configuration and in {@link org.eeoutbox.EventFormat}.
     *
     * @return a name such as {@code avro}, which matches in any case
     */
    String name();

    /**
     * Decides whether the format can write and read a class.
     *
     * @param type an event class
     * @return {@code true} by default
     */
    default boolean supports(Class<?> type) {
        return true;
    }

    /**
     * Recognises a class that was generated for this format. Such a class gets the format without any setting.
     *
     * @param type any class
     * @return {@code false} by default
     */
    default boolean isGenerated(Class<?> type) {
        return false;
    }

    /**
     * Lists the classes to search for sensitive content. The outbox follows their declared types, but does not walk the objects
     * of a generated class.
     *
     * @param type a {@linkplain #isGenerated generated} class
     * @return by default, only that class
     */
    default Set<Class<?>> parts(Class<?> type) {
        return Set.of(type);
    }

    /**
     * Reads one payload. An exception fails the delivery; its text is not logged, since it may quote the payload.
     *
     * @param payload the decrypted bytes
     * @param type a class that the application's code declares
     * @return an instance of that class
     */
    Object deserialize(byte[] payload, Class<?> type);

    /**
     * Turns a stored payload into the object that a channel's Kafka serializer takes.
     *
     * @param payload the stored bytes
     * @param type the class that the configuration maps to the event's type; {@code null} if there is none
     * @return the serializer's input
     * @throws OutboxPayloadException by default
     */
    default Object toKafkaValue(byte[] payload, @Nullable Class<?> type) {
        throw new OutboxPayloadException(
                "The format '" + name() + "' cannot feed a Kafka serializer. Implement its method toKafkaValue.");
    }

    /**
     * Turns the generic result of a channel's Kafka deserializer into a consumer's class.
     *
     * @param value the deserializer's result
     * @param type a {@linkplain #isGenerated generated} class
     * @return an instance of that class
     * @throws OutboxPayloadException by default
     */
    default Object fromKafkaValue(Object value, Class<?> type) {
        throw new OutboxPayloadException("The format '" + name() + "' cannot convert a "
                + value.getClass().getName() + ". Implement its method fromKafkaValue.");
    }

    /**
     * Like {@link #fromKafkaValue(Object, Class)}, for a format that needs the record's bytes because a deserializer loses
     * information. The outbox calls this method if it has run the deserializer itself.
     *
     * @param value the deserializer's result
     * @param record the deserializer's input, which must not be changed
     * @param type a {@linkplain #isGenerated generated} class
     * @return an instance of that class; by default, the result of the other method
     */
    default Object fromKafkaValue(Object value, byte[] record, Class<?> type) {
        return fromKafkaValue(value, type);
    }
}
