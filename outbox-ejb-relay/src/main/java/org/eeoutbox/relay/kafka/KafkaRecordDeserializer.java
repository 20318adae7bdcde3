package org.eeoutbox.relay.kafka;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.utils.Utils;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.spi.broker.RecordDeserializer;
import org.jspecify.annotations.NullMarked;

/** A channel's {@code value.deserializer}, set up to return generic records. The outbox converts those to the consumer's class. */
@NullMarked
final class KafkaRecordDeserializer implements RecordDeserializer {

    /** With any of these switches, the deserializers of Apicurio and Confluent load the class that a record's schema names. */
    private static final Map<String, String> GENERIC = Map.of(
            "apicurio.registry.use-specific-avro-reader", "false",
            "apicurio.protobuf.derive.class", "false",
            "specific.avro.reader", "false",
            "schema.reflection", "false",
            "derive.type", "false");

    /** Apicurio's default provider confuses schemas of the same shape, and its other one works by reflection. */
    private static final String DATUM_PROVIDER = "apicurio.registry.avro-datum-provider";

    private static final String OWN_DATUM_PROVIDER = "org.eeoutbox.avro.internal.ApicurioDatumProvider";

    /** Apicurio's Protobuf deserializer loads the class that this header names. */
    private static final String CLASS_HEADER = "apicurio.value.msgType";

    private static final String CLASS_HEADER_KEY = "apicurio.registry.headers.value.msgType.name";

    private final Deserializer<?> deserializer;
    private final String classHeader;
    private final Optional<ReturnClass> returnClass;

    private KafkaRecordDeserializer(Class<?> type, Map<String, Object> configured) {
        Map<String, Object> properties = new HashMap<>(configured);
        properties.putAll(GENERIC);
        this.returnClass = ReturnClass.takeOver(properties);
        try {
            properties.put(
                    DATUM_PROVIDER,
                    Class.forName(OWN_DATUM_PROVIDER, false, ApplicationLoader.of(KafkaRecordDeserializer.class)));
        } catch (ClassNotFoundException | LinkageError e) { // The application lacks outbox-avro or Apicurio.
            properties.remove(DATUM_PROVIDER);
        }
        this.classHeader = String.valueOf(properties.getOrDefault(CLASS_HEADER_KEY, CLASS_HEADER));
        this.deserializer = (Deserializer<?>) Utils.newInstance(type);
        deserializer.configure(properties, false);
    }

    /** Checks the class at once, and leaves its instantiation to the caller's thread. */
    static Supplier<RecordDeserializer> factory(String channel, String className, Map<String, Object> properties) {
        try {
            Class<?> type = Class.forName(className, false, ApplicationLoader.of(KafkaRecordDeserializer.class))
                    .asSubclass(Deserializer.class);
            // As in Kafka's client, the deserializer gets the values that config providers supply.
            return () -> new KafkaRecordDeserializer(
                    type, new AbstractConfig(new ConfigDef(), properties, false).originals());
        } catch (ClassNotFoundException | ClassCastException | LinkageError e) {
            throw new OutboxConfigurationException("The Kafka deserializer '" + className + "' cannot be loaded (" + e
                    + "). Add its jar to the application, or correct 'mp.messaging.incoming." + channel
                    + ".value.deserializer'.");
        }
    }

    @Override
    public Object deserialize(String topic, Map<String, byte[]> headers, byte[] value) {
        Headers all = new RecordHeaders();
        headers.forEach(all::add);
        Object result = deserializer.deserialize(topic, all.remove(classHeader), value);
        if (result == null) {
            throw new OutboxPayloadException(
                    deserializer.getClass().getName() + " has returned null for a record that has a value.");
        }
        return returnClass.map(type -> type.convert(result, value)).orElse(result);
    }

    @Override
    public void close() {
        deserializer.close();
    }
}
