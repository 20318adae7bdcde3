package org.eeoutbox.relay.kafka;

import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.spi.PayloadFormat;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The Protobuf class that a channel tells its deserializer to return. The deserializer would parse every record as that class,
 * whichever message it holds, so the outbox's format takes over that step where it can.
 */
@NullMarked
record ReturnClass(Class<?> type, PayloadFormat format) {

    /** With this, Confluent's deserializer also reports a damaged record as a wrong setting. */
    private static final String CONFLUENT = "specific.protobuf.value.type";

    /** Apicurio's deserializer for JSON Schema takes it too. */
    private static final String APICURIO = "apicurio.registry.deserializer.value.return-class";

    private static final String READS_NAME = "apicurio.registry.serde.read-type-ref";

    /** Removes the setting from the deserializer's properties, unless the result is empty. */
    static Optional<ReturnClass> takeOver(Map<String, Object> properties) {
        String key = properties.containsKey(CONFLUENT) ? CONFLUENT : APICURIO;
        Optional<ReturnClass> taken =
                of(properties.get(key)).filter(found -> key.equals(CONFLUENT) || found.isFoundByApicurio(properties));
        taken.ifPresent(found -> properties.remove(key));
        return taken;
    }

    private static Optional<ReturnClass> of(@Nullable Object setting) {
        if (setting == null) {
            return Optional.empty();
        }
        ClassLoader application = ApplicationLoader.of(ReturnClass.class);
        try {
            Class<?> type = setting instanceof Class<?> given
                    ? given
                    : Class.forName(setting.toString().strip(), false, application);
            return ServiceLoader.load(PayloadFormat.class, application).stream()
                    .map(ServiceLoader.Provider::get)
                    .filter(format -> format.isGenerated(type))
                    .findFirst()
                    .filter(format -> format.name().equals("protobuf"))
                    .map(format -> new ReturnClass(type, format));
        } catch (ClassNotFoundException e) { // The deserializer reports its own setting.
            return Optional.empty();
        }
    }

    /** Without the class, Apicurio looks for the name in the record among the schema's top-level messages. */
    private boolean isFoundByApicurio(Map<String, Object> properties) {
        Class<?> outer = type.getEnclosingClass();
        return Boolean.parseBoolean(String.valueOf(properties.getOrDefault(READS_NAME, true)))
                && (outer == null || !format.isGenerated(outer));
    }

    /** Rejects another message, and a value that the class would change. */
    Object convert(Object generic, byte[] record) {
        return format.fromKafkaValue(generic, record, type);
    }
}
