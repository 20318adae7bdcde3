package org.eeoutbox.jpa.capture;

import jakarta.json.bind.config.PropertyVisibilityStrategy;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.internal.payload.JsonText;
import org.eeoutbox.internal.payload.Utf8;
import org.eeoutbox.internal.payload.ValueShape;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.jpa.payload.JsonbPayloadReader;
import org.eeoutbox.jpa.payload.JsonbPayloadWriter;
import org.eeoutbox.spi.PayloadSerializer;

/** JSON by JSON-B, in UTF-8: what JSON-B shows of a class by default, and the components of a record. */
public final class JsonbPayloadSerializer implements PayloadSerializer, InspectedSerializer {

    private static final Map<String, String> FORMAT_MODULES = Map.of(
            "org.apache.avro.specific.SpecificRecord", "outbox-avro", "com.google.protobuf.Message", "outbox-protobuf");

    private final JsonbPayloadWriter writer = new JsonbPayloadWriter(new Visibility());
    private volatile JsonbPayloadReader reader;

    /** A new reader for what this class writes. */
    public static JsonbPayloadReader reader() {
        return new JsonbPayloadReader(new Visibility());
    }

    @Override
    public String contentType() {
        return "application/json";
    }

    @Override
    public byte[] serialize(Object event) {
        String json = writer.write(event);
        if (!Utf8.canEncode(json)) {
            throw new OutboxPayloadException("A string in an event of class "
                    + event.getClass().getName() + " contains an unpaired surrogate, which UTF-8 cannot encode.");
        }
        return json.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Object deserialize(byte[] payload, Type type) {
        if (reader == null) {
            reader = reader();
        }
        return reader.read(JsonText.of(payload), type);
    }

    @Override
    public ValueShape shapeOf(Type type) {
        return writer.shapeOf(type);
    }

    @Override
    public Set<Class<?>> writtenClasses(Class<?> eventClass) {
        return writer.writtenClasses(eventClass);
    }

    @Override
    public Set<Class<?>> writtenClassesOf(Object event) {
        return writer.writtenClassesOf(event);
    }

    /** The date patterns of a class that would be written in the JVM's default locale. */
    List<String> localeProblems(Class<?> eventClass) {
        return writer.localeProblems(eventClass);
    }

    @Override
    public List<String> warnings(Class<?> eventClass) {
        Stream<String> generated = EventClasses.hierarchy(eventClass).stream()
                .flatMap(type -> Stream.ofNullable(FORMAT_MODULES.get(type.getName())))
                .map(module -> "JSON-B cannot write the generated class " + eventClass.getName() + ". Add org.eeoutbox:"
                        + module + " to the application.");
        return Stream.concat(generated, writer.refusals(eventClass).stream()).toList();
    }

    /**
     * JSON-B's own rule, public members, but records by their fields: the accessors of a record that is not public
     * could not be called.
     */
    private static final class Visibility implements PropertyVisibilityStrategy {

        @Override
        public boolean isVisible(Field field) {
            return field.getDeclaringClass().isRecord() || Modifier.isPublic(field.getModifiers());
        }

        @Override
        public boolean isVisible(Method method) {
            return Modifier.isPublic(method.getModifiers()) && !isAccessor(method);
        }

        private static boolean isAccessor(Method method) {
            Class<?> type = method.getDeclaringClass();
            return type.isRecord()
                    && Arrays.stream(type.getRecordComponents())
                            .anyMatch(component -> component.getAccessor().equals(method));
        }
    }
}
