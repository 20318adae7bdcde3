package org.eeoutbox.internal.payload;

import java.lang.reflect.Type;
import java.util.List;
import org.eeoutbox.spi.PayloadSerializer;
import org.jspecify.annotations.NullMarked;

/** One of the outbox's own JSON serializers. Capture reads the first payload of each class back with it. */
@NullMarked
public interface InspectedSerializer extends PayloadSerializer {

    /**
     * Finds state that would be missing from payloads. Unlike {@link #warnings}, it is rejected in strict mode.
     *
     * @param eventClass a class of events that the application may fire
     * @return one message for each incomplete class among its declared parts, with the fix
     */
    default List<String> omissions(Class<?> eventClass) {
        return List.of();
    }

    /**
     * Finds the hidden fields that payloads would include. {@link #warnings} reports them too.
     *
     * @param eventClass a class of events that the application may fire
     * @return the fields of the class and of its declared parts
     */
    default List<ExposedField> exposedFields(Class<?> eventClass) {
        return List.of();
    }

    /**
     * Reads a payload as a typed consumer does.
     *
     * @param payload what this serializer wrote
     * @param type the event's class
     * @return a copy of the event
     */
    Object deserialize(byte[] payload, Type type);

    /**
     * Finds what keeps {@link #deserialize} from reading a class.
     *
     * @param type the consumer's class
     * @return one message for each faulty part, with the fix
     */
    default List<String> readProblems(Type type) {
        return List.of();
    }

    /**
     * Compares a payload's property names with those of the class that it has been read as.
     *
     * @param payload JSON in UTF-8
     * @param type the consumer's class
     * @return the result for its objects at any depth
     */
    default List<UnmatchedProperties> compare(byte[] payload, Type type) {
        return List.of();
    }
}
