package org.eeoutbox.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.IndexedRecord;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.eeoutbox.internal.payload.FormatMismatchException;

/**
 * Writes and reads Avro object containers that hold one record. Avro's own reader would parse the schema of every event again,
 * and let a message choose a compression codec. Thread-safe.
 */
final class Containers {

    /** A constant marker makes equal events equal payloads. Nobody seeks in a container of one block. */
    private static final byte[] SYNC = "org.eeoutbox.avr".getBytes(UTF_8);

    /** The writer allocates a buffer of this size, by default 64 kB. */
    private static final int BLOCK_BYTES = 512;

    private static final int MAX_SCHEMAS = 256;

    private final Map<String, DatumReader<Object>> readers = new ConcurrentHashMap<>();

    static byte[] write(IndexedRecord record, DatumWriter<IndexedRecord> writer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataFileWriter<IndexedRecord> container = new DataFileWriter<>(writer)) {
            container
                    .setSyncInterval(BLOCK_BYTES)
                    .create(record.getSchema(), bytes, SYNC)
                    .append(record);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Returns a generic record with the writer's schema, whose logical types are not converted. */
    Object read(byte[] payload) {
        int magic = DataFileConstants.MAGIC.length;
        if (!Arrays.equals(Arrays.copyOf(payload, magic), DataFileConstants.MAGIC)) {
            throw new FormatMismatchException("The payload is not an Avro object container. If a schema registry's"
                    + " serializer has written it, set the incoming channel's 'value.deserializer'.");
        }
        BinaryDecoder in = DecoderFactory.get().binaryDecoder(payload, magic, payload.length - magic, null);
        try {
            Map<String, String> metadata = metadata(in);
            in.skipFixed(DataFileConstants.SYNC_SIZE);
            require(metadata.getOrDefault(DataFileConstants.CODEC, "null").equals("null") && in.readLong() == 1);
            in.readLong(); // The block's size.
            Object record =
                    reader(metadata.getOrDefault(DataFileConstants.SCHEMA, "")).read(null, in);
            in.skipFixed(DataFileConstants.SYNC_SIZE);
            require(in.isEnd());
            return record;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, String> metadata(BinaryDecoder in) throws IOException {
        Map<String, String> metadata = new HashMap<>();
        for (long count = in.readMapStart(); count > 0; count = in.mapNext()) {
            for (long i = 0; i < count; i++) {
                metadata.put(in.readString(), in.readString());
            }
        }
        return metadata;
    }

    private DatumReader<Object> reader(String json) {
        if (readers.size() > MAX_SCHEMAS) {
            readers.clear();
        }
        return readers.computeIfAbsent(json, text -> {
            Schema schema = new Schema.Parser().setValidateDefaults(false).parse(text);
            // The shared GenericData has the application's conversions, and would keep each schema for ever.
            return new GenericDatumReader<>(schema, schema, new GenericData());
        });
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw new FormatMismatchException("An Avro payload must hold exactly one record, without compression.");
        }
    }
}
