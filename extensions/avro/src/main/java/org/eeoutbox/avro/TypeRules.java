package org.eeoutbox.avro;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Objects;
import org.apache.avro.LogicalType;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Which field, branch or type of a reader's schema stands for that of a writer. */
final class TypeRules {

    private TypeRules() {}

    /** The written field that has the reader's name for it, or one of its aliases. */
    static Schema.@Nullable Field source(Schema writer, Schema reader, Schema.Field field) {
        Schema.Field written = writer.getField(field.name());
        if (written != null && !isRenamed(written, writer, reader)) {
            return written;
        }
        return field.aliases().stream()
                .map(writer::getField)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static boolean isRenamed(Schema.Field written, Schema writer, Schema reader) {
        for (Schema.Field field : reader.getFields()) {
            if (field.aliases().contains(written.name()) && writer.getField(field.name()) == null) {
                return true;
            }
        }
        return false;
    }

    /**
     * The type or branch of {@code reader} for a value that was written as {@code written}, which is {@code writer} or one of its
     * branches. In a union, a record's name is part of the value. Elsewhere the field identifies it.
     */
    static @Nullable Schema target(Schema written, Schema writer, Schema reader) {
        if (written.getType() == Schema.Type.RECORD && !writer.isUnion() && reader.getType() == Schema.Type.RECORD) {
            return reader;
        }
        List<Schema> candidates = branches(reader);
        for (Schema candidate : candidates) {
            if (isSame(written, candidate)) {
                return hasSameUnit(written, candidate) ? candidate : null;
            }
        }
        List<Schema> similar = candidates.stream()
                .filter(candidate -> isNamed(written)
                        ? hasMoved(written, writer, candidate)
                        : isPromotion(written.getType(), candidate.getType()))
                .filter(candidate -> hasSameUnit(written, candidate))
                .toList();
        return similar.isEmpty() || (isNamed(written) && similar.size() > 1) ? null : similar.get(0);
    }

    private static List<Schema> branches(Schema schema) {
        return schema.isUnion() ? schema.getTypes() : List.of(schema);
    }

    private static boolean isSame(Schema written, Schema read) {
        return written.getType() == read.getType()
                && (written.getFullName().equals(read.getFullName())
                        || (isNamed(read) && read.getAliases().contains(written.getFullName())));
    }

    /** A type may change its namespace, unless the writer has both. */
    private static boolean hasMoved(Schema written, Schema writer, Schema read) {
        return written.getType() == read.getType()
                && written.getName().equals(read.getName())
                && branches(writer).stream().noneMatch(other -> isSame(other, read));
    }

    private static boolean isNamed(Schema schema) {
        return schema.getType() == Schema.Type.RECORD
                || schema.getType() == Schema.Type.ENUM
                || schema.getType() == Schema.Type.FIXED;
    }

    private static boolean isPromotion(Schema.Type from, Schema.Type to) {
        return switch (from) {
            case INT -> to == Schema.Type.LONG || to == Schema.Type.FLOAT || to == Schema.Type.DOUBLE;
            case LONG -> to == Schema.Type.FLOAT || to == Schema.Type.DOUBLE;
            case FLOAT -> to == Schema.Type.DOUBLE;
            case STRING -> to == Schema.Type.BYTES;
            case BYTES -> to == Schema.Type.STRING;
            default -> false;
        };
    }

    /** A logical type may be added or removed as long as the underlying type stays. It is never exchanged. */
    private static boolean hasSameUnit(Schema written, Schema read) {
        if (written.getType() == Schema.Type.FIXED && written.getFixedSize() != read.getFixedSize()) {
            return false;
        }
        String before = unit(written);
        String after = unit(read);
        return before.equals(after) || (written.getType() == read.getType() && (before.isEmpty() || after.isEmpty()));
    }

    /** Reads the properties, because {@code getLogicalType} omits the types that this application has not registered. */
    private static String unit(Schema schema) {
        String name = requireNonNullElse(schema.getProp(LogicalType.LOGICAL_TYPE_PROP), "");
        return name.equals("decimal")
                ? "decimal with scale " + requireNonNullElse(schema.getObjectProp("scale"), 0)
                : name;
    }

    /** For messages. A writer's schema comes from outside, and its properties may be any text. */
    static String describe(Schema schema) {
        if (schema.isUnion()) {
            return schema.getTypes().stream().map(TypeRules::describe).toList().toString();
        }
        String size = schema.getType() == Schema.Type.FIXED ? " of " + schema.getFixedSize() + " bytes" : "";
        String unit = unit(schema).isEmpty() ? "" : " (" + unit(schema) + ")";
        return (schema.getFullName() + size + unit).replaceAll("\\p{Cntrl}", " ");
    }
}
