package org.eeoutbox.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Conversion;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalType;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.IndexedRecord;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificRecordBase;
import org.apache.avro.util.Utf8;
import org.eeoutbox.internal.payload.FormatMismatchException;
import org.jspecify.annotations.Nullable;

/**
 * Copies a generic record into a generated class. Each value keeps its meaning, or is rejected with its field's path and without
 * its content. Avro's own schema resolution does neither: it ignores logical types, rounds numbers, and reads an unknown branch
 * of a union as another of the same shape. Thread-safe.
 */
final class RecordConverter {

    private static final String KEEP_TYPE = " Keep the field's type, and add a new field for the new one.";

    private final GeneratedModel model;

    /** Knows the values that a deserializer may have converted already, such as a BigDecimal for a decimal's bytes. */
    private final GenericData generic = new GenericData();

    private final GenericData defaults = new GenericData();

    RecordConverter(GeneratedModel model) {
        this.model = model;
        List.of(
                        new Conversions.DecimalConversion(),
                        new Conversions.BigDecimalConversion(),
                        new Conversions.UUIDConversion(),
                        new Conversions.DurationConversion(),
                        new TimeConversions.DateConversion(),
                        new TimeConversions.TimeMillisConversion(),
                        new TimeConversions.TimeMicrosConversion(),
                        new TimeConversions.TimestampMillisConversion(),
                        new TimeConversions.TimestampMicrosConversion(),
                        new TimeConversions.TimestampNanosConversion(),
                        new TimeConversions.LocalTimestampMillisConversion(),
                        new TimeConversions.LocalTimestampMicrosConversion(),
                        new TimeConversions.LocalTimestampNanosConversion())
                .forEach(generic::addLogicalTypeConversion);
        GenericData.get().getConversions().forEach(generic::addLogicalTypeConversion);
    }

    Object convert(IndexedRecord written) {
        Schema writer = written.getSchema();
        Schema reader = model.schema();
        if (!writer.getName().equals(reader.getName()) && !reader.getAliases().contains(writer.getFullName())) {
            throw new FormatMismatchException(
                    "The payload is another Avro record than " + reader.getFullName()
                            + ". Select the consumer's events with @ConsumedEvent, or add the old name to the schema's aliases.");
        }
        return record(written, writer, reader, "");
    }

    private Object record(IndexedRecord written, Schema writer, Schema reader, String parent) {
        IndexedRecord result = (IndexedRecord) model.newRecord(null, reader);
        for (Schema.Field field : reader.getFields()) {
            String path = parent.isEmpty() ? field.name() : parent + "." + field.name();
            Schema.Field source = TypeRules.source(writer, reader, field);
            if (source == null && !field.hasDefaultValue()) {
                throw rejection(path, "is missing. Give it a default in the consumer's schema.");
            }
            Object value = source == null
                    ? value(defaults.getDefaultValue(field), field.schema(), field.schema(), path)
                    : value(written.get(source.pos()), source.schema(), field.schema(), path);
            // Whether a field's logical type is converted depends on the options that its class was generated with.
            Conversion<?> conversion = result instanceof SpecificRecordBase generated
                    ? generated.getConversion(field.pos())
                    : model.getConversionFor(field.schema().getLogicalType());
            result.put(field.pos(), logical(value, field.schema(), conversion, path));
        }
        return result;
    }

    private @Nullable Object element(@Nullable Object value, Schema writer, Schema reader, String path) {
        return logical(
                value(value, writer, reader, path), reader, model.getConversionFor(reader.getLogicalType()), path);
    }

    /** Applies the logical type of a union's branch, and leaves any other to the caller. */
    private @Nullable Object value(@Nullable Object value, Schema writer, Schema reader, String path) {
        Schema written = writer.isUnion() ? writer.getTypes().get(generic.resolveUnion(writer, value)) : writer;
        Schema target = TypeRules.target(written, writer, reader);
        if (target == null) {
            throw rejection(
                    path,
                    "was written as " + TypeRules.describe(written) + ", and the consumer's class has "
                            + TypeRules.describe(reader) + "."
                            + (writer.isUnion() || reader.isUnion()
                                    ? " If the branch is new, add it to the consumer's schema."
                                    : "")
                            + " If a type was renamed, list its old name in its aliases. Otherwise restore the field's"
                            + " type, and add a new field for the new one.");
        }
        if (value == null) {
            return null;
        }
        Object result = copy(raw(value, written), written, target, path);
        return reader.isUnion()
                ? logical(result, target, model.getConversionFor(target.getLogicalType()), path)
                : result;
    }

    private Object raw(Object value, Schema written) {
        LogicalType type = written.getLogicalType();
        Conversion<?> conversion = type == null ? null : generic.getConversionByClass(value.getClass(), type);
        return conversion == null ? value : Conversions.convertToRawType(value, written, type, conversion);
    }

    private Object copy(Object value, Schema written, Schema target, String path) {
        return switch (target.getType()) {
            case RECORD -> record((IndexedRecord) value, written, target, path);
            case ARRAY -> array((Collection<?>) value, written, target, path + "[]");
            case MAP -> map((Map<?, ?>) value, written, target, path + "[]");
            case ENUM -> symbol(value.toString(), target, path);
            case FIXED -> model.createFixed(null, ((GenericFixed) value).bytes(), target);
            case STRING -> string(text(value, path), target, SpecificData.CLASS_PROP, path);
            case BYTES -> bytes(value);
            case LONG -> Long.valueOf(((Number) value).longValue());
            case FLOAT -> exact((Number) value, ((Number) value).floatValue(), path);
            case DOUBLE -> exact((Number) value, ((Number) value).doubleValue(), path);
            default -> value;
        };
    }

    private Object array(Collection<?> values, Schema written, Schema target, String path) {
        List<@Nullable Object> result = new GenericData.Array<>(values.size(), target);
        for (Object value : values) {
            result.add(element(value, written.getElementType(), target.getElementType(), path));
        }
        return result;
    }

    private Object map(Map<?, ?> values, Schema written, Schema target, String path) {
        Map<Object, @Nullable Object> result = new HashMap<>();
        values.forEach((key, value) -> result.put(
                string(key.toString(), target, SpecificData.KEY_CLASS_PROP, path),
                element(value, written.getValueType(), target.getValueType(), path)));
        return result;
    }

    private Object symbol(String symbol, Schema target, String path) {
        String known = target.hasEnumSymbol(symbol) ? symbol : target.getEnumDefault();
        if (known == null) {
            throw rejection(
                    path,
                    "has a symbol that the consumer's enum " + target.getFullName()
                            + " lacks. Add the producer's new symbols to that enum, or give the enum a \"default\" symbol.");
        }
        return model.createEnum(known, target);
    }

    /** Several consumers may get the same generic record, so none may move its buffer's position. */
    private static ByteBuffer bytes(Object value) {
        return value instanceof ByteBuffer bytes
                ? ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip()
                : ByteBuffer.wrap(value.toString().getBytes(UTF_8));
    }

    private static String text(Object value, String path) {
        try {
            return (value instanceof ByteBuffer bytes ? UTF_8.newDecoder().decode(bytes.duplicate()) : value)
                    .toString();
        } catch (CharacterCodingException e) {
            throw rejection(path, "has bytes that are not UTF-8, and the consumer's class has a string." + KEEP_TYPE);
        }
    }

    /** The consumer's own schema names the class, so it needs no place on Avro's list of trusted classes. */
    private Object string(String text, Schema target, String classProperty, String path) {
        String className = target.getProp(classProperty);
        if (className == null) {
            return "String".equals(target.getProp(GenericData.STRING_PROP)) ? text : new Utf8(text);
        }
        try {
            return Class.forName(className, false, model.getClassLoader())
                    .getConstructor(String.class)
                    .newInstance(text);
        } catch (ReflectiveOperationException e) {
            throw rejection(
                    path,
                    "cannot be read as " + className + ". That class needs a public constructor that accepts the"
                            + " producer's string.");
        }
    }

    private static Number exact(Number written, Number read, String path) {
        if ((written instanceof Integer || written instanceof Long)
                && new BigDecimal(read.doubleValue()).compareTo(BigDecimal.valueOf(written.longValue())) != 0) {
            throw rejection(path, "has an integer that the consumer's floating-point type would round." + KEEP_TYPE);
        }
        return read;
    }

    private static @Nullable Object logical(
            @Nullable Object value, Schema schema, @Nullable Conversion<?> conversion, String path) {
        if (value == null || conversion == null || schema.getLogicalType() == null) {
            return value;
        }
        try {
            return Conversions.convertToLogicalType(value, schema, schema.getLogicalType(), conversion);
        } catch (RuntimeException e) { // It may quote the value.
            throw rejection(path, "has a value that is not a valid " + TypeRules.describe(schema) + "." + KEEP_TYPE);
        }
    }

    private static FormatMismatchException rejection(String path, String problem) {
        return new FormatMismatchException("The Avro field '" + path + "' " + problem);
    }
}
