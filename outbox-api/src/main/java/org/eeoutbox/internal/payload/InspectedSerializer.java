package org.eeoutbox.internal.payload;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
     * Reads a payload as a typed consumer does after the {@link PayloadCheck}.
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
     * Describes how a class is written and read.
     *
     * @param type an event's or a consumer's class
     * @return the same shape at each call
     */
    ValueShape shapeOf(Type type);

    /**
     * Finds the classes whose properties the payloads of a class have, as far as its declared types show.
     *
     * @param eventClass a class of events that the application may fire
     * @return that class and its parts, apart from those that the application's own code writes
     */
    Set<Class<?>> writtenClasses(Class<?> eventClass);

    /**
     * Finds the classes whose properties one payload has.
     *
     * @param event an event that can be written
     * @return as for {@link #writtenClasses}, but by the values' own classes
     */
    Set<Class<?>> writtenClassesOf(Object event);

    /**
     * Finds the class whose annotations the library applies to another.
     *
     * @param type any class
     * @return Jackson's mix-in for exactly that class
     */
    default Optional<Class<?>> mixInOf(Class<?> type) {
        return Optional.empty();
    }
}
