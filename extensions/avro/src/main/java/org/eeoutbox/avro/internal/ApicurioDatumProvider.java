package org.eeoutbox.avro.internal;

import io.apicurio.registry.serde.avro.DefaultAvroDatumProvider;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DatumReader;

/**
 * Makes Apicurio's deserializer return each record with the schema that it was written with. Its own provider, as of 3.1, caches
 * readers by a fingerprint that ignores logical types, so a record reports the first schema of its shape. The relay loads this
 * class by name. Thread-safe.
 */
public final class ApicurioDatumProvider extends DefaultAvroDatumProvider<Object> {

    private final Map<Schema, DatumReader<Object>> readers = new ConcurrentHashMap<>();

    /** For the deserializer. */
    public ApicurioDatumProvider() {}

    @Override
    public DatumReader<Object> createDatumReader(Schema schema) {
        return readers.computeIfAbsent(schema, key -> new GenericDatumReader<>(key));
    }
}
