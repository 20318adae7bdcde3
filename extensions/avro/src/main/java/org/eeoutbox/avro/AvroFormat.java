package org.eeoutbox.avro;

import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.generic.IndexedRecord;
import org.apache.avro.specific.SpecificDatumWriter;
import org.apache.avro.specific.SpecificRecordBase;
import org.eeoutbox.internal.payload.FormatMismatchException;
import org.eeoutbox.spi.PayloadFormat;
import org.jspecify.annotations.Nullable;

/**
 * The format {@code avro}. A payload is an Avro object container with one record. It includes the writer's schema, so later
 * versions of the class can read it without a registry. Thread-safe.
 */
public final class AvroFormat implements PayloadFormat {

    private final Map<Class<?>, RecordConverter> converters = new ConcurrentHashMap<>();
    private final Containers containers = new Containers();

    /** For the service loader. */
    public AvroFormat() {}

    @Override
    public String name() {
        return "avro";
    }

    @Override
    public String contentType() {
        return "application/avro";
    }

    @Override
    public boolean supports(Class<?> type) {
        return isGenerated(type);
    }

    @Override
    public boolean isGenerated(Class<?> type) {
        return SpecificRecordBase.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers());
    }

    @Override
    public Set<Class<?>> parts(Class<?> type) {
        return GeneratedModel.of(type).parts();
    }

    @Override
    public byte[] serialize(Object event) {
        SpecificRecordBase record = (SpecificRecordBase) event;
        return Containers.write(record, new SpecificDatumWriter<>(record.getSchema(), record.getSpecificData()));
    }

    @Override
    public Object deserialize(byte[] payload, Class<?> type) {
        return fromKafkaValue(containers.read(payload), type);
    }

    /** A generic record keeps the schema that the event was fired with, and needs no class. */
    @Override
    public Object toKafkaValue(byte[] payload, @Nullable Class<?> type) {
        return containers.read(payload);
    }

    @Override
    public Object fromKafkaValue(Object value, Class<?> type) {
        if (!(value instanceof IndexedRecord record)) {
            throw new FormatMismatchException("The deserializer has returned a "
                    + value.getClass().getName() + ", and the consumer takes " + type.getName()
                    + ". Configure the channel with a deserializer for Avro.");
        }
        return converters
                .computeIfAbsent(type, key -> new RecordConverter(GeneratedModel.of(key)))
                .convert(record);
    }
}
