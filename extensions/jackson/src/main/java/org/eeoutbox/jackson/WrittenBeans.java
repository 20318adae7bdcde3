package org.eeoutbox.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the classes that a mapper writes property by property, by watching it write an event. */
final class WrittenBeans extends JsonGeneratorDelegate {
    private final ObjectMapper mapper;
    private final Set<Class<?>> found = new LinkedHashSet<>();

    private WrittenBeans(ObjectMapper mapper, JsonGenerator nowhere) {
        super(nowhere, /* delegateCopyMethods= */ false);
        this.mapper = mapper;
    }

    /** For an event that cannot be written, it has those up to the failure. */
    static Set<Class<?>> in(Object event, ObjectMapper mapper) {
        Set<Class<?>> found = Set.of();
        try (WrittenBeans watcher = new WrittenBeans(mapper, mapper.createGenerator(OutputStream.nullOutputStream()))) {
            found = watcher.found;
            mapper.writeValue(watcher, event);
        } catch (IOException unwritable) {
            // Writing the payload fails too, and reports the cause.
        }
        return found;
    }

    @Override
    public void writeStartObject(@Nullable Object value) throws IOException {
        if (value != null
                && mapper.getSerializerProviderInstance().findValueSerializer(value.getClass())
                        instanceof BeanSerializerBase) {
            found.add(value.getClass());
        }
        super.writeStartObject(value);
    }
}
