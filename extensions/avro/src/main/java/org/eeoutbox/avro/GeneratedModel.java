package org.eeoutbox.avro;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificData;
import org.eeoutbox.OutboxConfigurationException;
import org.jspecify.annotations.Nullable;

/**
 * A generated class, and the classes that its own schema names. Avro's default model loads whichever class a schema names, and
 * therefore needs a JVM-wide list of trusted packages. This one knows all its classes beforehand. Thread-safe.
 *
 * <p>Class names in a payload or a header are ignored, so the outbox does not need
 * {@code org.apache.avro.SERIALIZABLE_PACKAGES}. An application's own code may, since a generated builder consults that
 * list for an enum's default.
 */
final class GeneratedModel extends SpecificData {

    private final Schema schema;
    private final Map<String, Class<?>> classes = new HashMap<>();
    private final Set<Class<?>> parts;

    private GeneratedModel(Class<?> type, SpecificData generated) {
        super(type.getClassLoader());
        generated.getConversions().forEach(this::addLogicalTypeConversion);
        this.schema = generated.getSchema(type);
        classes.put(schema.getFullName(), type);
        schema.getFields().forEach(field -> collect(field.schema()));
        this.parts = Set.copyOf(classes.values());
    }

    static GeneratedModel of(Class<?> type) {
        return new GeneratedModel(type, SpecificData.getForClass(type));
    }

    private void collect(Schema part) {
        switch (part.getType()) {
            case RECORD -> {
                if (add(part)) {
                    part.getFields().forEach(field -> collect(field.schema()));
                }
            }
            case ENUM, FIXED -> add(part);
            case ARRAY -> collect(part.getElementType());
            case MAP -> collect(part.getValueType());
            case UNION -> part.getTypes().forEach(this::collect);
            default -> {}
        }
    }

    private boolean add(Schema named) {
        try {
            return classes.putIfAbsent(named.getFullName(), Class.forName(getClassName(named), false, getClassLoader()))
                    == null;
        } catch (ClassNotFoundException e) {
            throw new OutboxConfigurationException(
                    "The Avro schema " + schema.getFullName() + " uses " + named.getFullName()
                            + ", whose class is missing. Generate it, and add it to the application.",
                    e);
        }
    }

    Set<Class<?>> parts() {
        return parts;
    }

    Schema schema() {
        return schema;
    }

    @Override
    public @Nullable Class<?> getClass(Schema part) {
        return switch (part.getType()) {
            case RECORD, ENUM, FIXED -> classes.get(part.getFullName());
            default -> super.getClass(part);
        };
    }
}
