package org.eeoutbox.avro;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.IndexedRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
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

    private final Map<Class<?>, GeneratedModel> models = new ConcurrentHashMap<>();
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
        return model(type).parts();
    }

    @Override
    public byte[] serialize(Object event) {
        SpecificRecordBase record = (SpecificRecordBase) event;
        return Containers.write(record, new SpecificDatumWriter<>(record.getSchema(), record.getSpecificData()));
    }

    @Override
    public Object deserialize(byte[] payload, Class<?> type) {
        return containers.read(payload, model(type)::reader);
    }

    /** A generic record keeps the schema that the event was fired with, and needs no class. */
    @Override
    public Object toKafkaValue(byte[] payload, @Nullable Class<?> type) {
        return containers.read(payload, GenericDatumReader::new);
    }

    @Override
    public Object fromKafkaValue(Object value, Class<?> type) {
        if (!(value instanceof IndexedRecord record)) {
            throw new FormatMismatchException("The deserializer has returned a "
                    + value.getClass().getName() + ", and the consumer takes " + type.getName()
                    + ". Configure the channel with a deserializer for Avro.");
        }
        // Avro resolves schemas only while it decodes.
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            new GenericDatumWriter<>(record.getSchema())
                    .write(record, EncoderFactory.get().directBinaryEncoder(bytes, null));
            return model(type)
                    .reader(record.getSchema())
                    .read(null, DecoderFactory.get().binaryDecoder(bytes.toByteArray(), null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private GeneratedModel model(Class<?> type) {
        return models.computeIfAbsent(type, GeneratedModel::of);
    }
}
