package org.eeoutbox.tests.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericEnumSymbol;
import org.apache.avro.generic.IndexedRecord;

/** A field of a generated schema: a type inside a shape. Also generates values, and says what they mean. */
record AvroField(String name, Leaf leaf, Shape shape) {

    /** In the JSON, single quotes stand for double ones, and # for the field's name. */
    enum Leaf {
        INT("'int'"),
        LONG("'long'"),
        FLOAT("'float'"),
        DOUBLE("'double'"),
        STRING("'string'"),
        BYTES("'bytes'"),
        DATE("{'type': 'int', 'logicalType': 'date'}"),
        TIME("{'type': 'int', 'logicalType': 'time-millis'}"),
        MILLIS("{'type': 'long', 'logicalType': 'timestamp-millis'}"),
        MICROS("{'type': 'long', 'logicalType': 'timestamp-micros'}"),
        CENTS("{'type': 'bytes', 'logicalType': 'decimal', 'precision': 12, 'scale': 2}"),
        MILLS("{'type': 'bytes', 'logicalType': 'decimal', 'precision': 12, 'scale': 3}"),
        COLOUR("{'type': 'enum', 'name': 'Colour#', 'symbols': ['secret_red', 'secret_blue']}"),
        MORE_COLOURS("{'type': 'enum', 'name': 'Colour#', 'symbols': ['secret_green', 'secret_blue', 'secret_red']}"),
        PAYMENT("{'type': 'record', 'name': 'Payment#', 'fields': [{'name': 'cents', 'type': 'long'}]}"),
        REFUND("{'type': 'record', 'name': 'Refund#', 'fields': [{'name': 'cents', 'type': 'long'}]}");

        private final String json;

        Leaf(String json) {
            this.json = json;
        }

        Schema schema() {
            return new Schema.Parser().parse(json.replace("#", "").replace('\'', '"'));
        }
    }

    enum Shape {
        PLAIN("%s"),
        NULLABLE("['null', %s]"),
        UNION("[%s, 'boolean']"),
        ARRAY("{'type': 'array', 'items': %s}"),
        MAP("{'type': 'map', 'values': %s}"),
        NESTED("{'type': 'record', 'name': 'Part#', 'fields': [{'name': 'inner', 'type': ['null', %s]}]}");

        private final String json;

        Shape(String json) {
            this.json = json;
        }

        boolean hasUnion() {
            return json.contains("[");
        }
    }

    static Schema record(String name, List<AvroField> fields) {
        List<String> json = fields.stream()
                .map(field -> "{'name': '#', 'type': %s}"
                        .formatted(field.shape.json.replace("%s", field.leaf.json))
                        .replace("#", field.name))
                .toList();
        return new Schema.Parser()
                .parse("{'type': 'record', 'name': '%s', 'fields': %s}"
                        .formatted(name, json)
                        .replace('\'', '"'));
    }

    /** A generic value without conversions. Half of the numbers are small enough for every type. */
    static Object value(Schema schema, Random random) {
        long number = random.nextBoolean() ? random.nextInt(10_000, 99_999) : random.nextLong();
        return switch (schema.getType()) {
            case NULL -> null;
            case BOOLEAN -> random.nextBoolean();
            case INT -> schema.getLogicalType() == null ? (int) number : Math.floorMod(number, 80_000_000);
            case LONG -> schema.getLogicalType() == null ? number : number >> 12;
            case FLOAT -> number / 7f;
            case DOUBLE -> number / 7d;
            case STRING -> "secret é " + number;
            case BYTES ->
                ByteBuffer.wrap(
                        schema.getLogicalType() == null && random.nextBoolean()
                                ? "secret".getBytes(UTF_8)
                                : BigInteger.valueOf(number % Integer.MAX_VALUE).toByteArray());
            case ENUM -> new GenericData.EnumSymbol(schema, any(schema.getEnumSymbols(), random));
            case UNION -> value(any(schema.getTypes(), random), random);
            case ARRAY -> {
                List<Object> items = new ArrayList<>();
                for (int i = random.nextInt(3); i > 0; i--) {
                    items.add(value(schema.getElementType(), random));
                }
                yield items;
            }
            case MAP -> Map.of("secret key", value(schema.getValueType(), random));
            case RECORD -> {
                GenericData.Record record = new GenericData.Record(schema);
                schema.getFields().forEach(field -> record.put(field.pos(), value(field.schema(), random)));
                yield record;
            }
            case FIXED -> throw new IllegalArgumentException("No leaf is fixed");
        };
    }

    static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** What the producer means by a generic value. */
    static Object fired(Object value, Schema schema) {
        if (schema.isUnion()) {
            return fired(value, schema.getTypes().get(GenericData.get().resolveUnion(schema, value)));
        }
        return switch (schema.getLogicalType() == null
                ? schema.getType().getName()
                : schema.getLogicalType().getName()) {
            case "date" -> LocalDate.ofEpochDay((int) value);
            case "time-millis" -> LocalTime.MIDNIGHT.plus((int) value, ChronoUnit.MILLIS);
            case "timestamp-millis" -> Instant.ofEpochMilli((long) value);
            case "timestamp-micros" -> Instant.EPOCH.plus((long) value, ChronoUnit.MICROS);
            case "decimal" ->
                delivered(new BigDecimal(
                        new BigInteger(((ByteBuffer) value).array()),
                        ((LogicalTypes.Decimal) schema.getLogicalType()).getScale()));
            case "array" ->
                ((Collection<?>) value)
                        .stream()
                                .map(item -> fired(item, schema.getElementType()))
                                .toList();
            case "map" -> Map.of("secret key", fired(((Map<?, ?>) value).get("secret key"), schema.getValueType()));
            case "record" ->
                List.of(
                        schema.getName(),
                        fired(
                                ((IndexedRecord) value).get(0),
                                schema.getFields().get(0).schema()));
            default -> delivered(value);
        };
    }

    /** What a consumer understands by a generated class's value. It sees no schema. */
    static Object delivered(Object value) {
        return switch (value) {
            case null -> "null";
            case Float _, Double _ -> new BigDecimal(((Number) value).doubleValue()).stripTrailingZeros();
            case Number _ -> new BigDecimal(value.toString()).stripTrailingZeros();
            case CharSequence _ -> ByteBuffer.wrap(value.toString().getBytes(UTF_8));
            case GenericEnumSymbol<?> _ -> "symbol " + value;
            case Collection<?> items -> items.stream().map(AvroField::delivered).toList();
            case Map<?, ?> entries -> {
                Map<String, Object> meanings = new HashMap<>();
                entries.forEach((key, entry) -> meanings.put(key.toString(), delivered(entry)));
                yield meanings;
            }
            case IndexedRecord record -> List.of(record.getSchema().getName(), delivered(record.get(0)));
            default -> value;
        };
    }
}
