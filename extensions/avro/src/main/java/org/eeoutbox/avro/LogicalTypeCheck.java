package org.eeoutbox.avro;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.eeoutbox.internal.payload.FormatMismatchException;

/**
 * Rejects a writer's schema whose numbers have another scale or unit than the reader's. Avro's Java library applies the reader's
 * logical type to the raw value, so it would read 1.999 as 19.99.
 */
final class LogicalTypeCheck {

    /** Pairs of record names. Records may be recursive. */
    private final Set<List<String>> visited = new HashSet<>();

    private LogicalTypeCheck() {}

    static void require(Schema writer, Schema reader) {
        new LogicalTypeCheck().compareFields(writer, reader);
    }

    private void compareFields(Schema writer, Schema reader) {
        if (!visited.add(List.of(writer.getFullName(), reader.getFullName()))) {
            return;
        }
        for (Schema.Field field : reader.getFields()) {
            compareField(writer, field.name(), field);
            field.aliases().forEach(alias -> compareField(writer, alias, field));
        }
    }

    private void compareField(Schema writer, String name, Schema.Field field) {
        Schema.Field written = writer.getField(name);
        if (written != null) {
            compare(written.schema(), field.schema(), field.name());
        }
    }

    private void compare(Schema writer, Schema reader, String field) {
        if (writer.isUnion()) {
            writer.getTypes().forEach(branch -> compare(branch, reader, field));
        } else if (reader.isUnion()) {
            reader.getTypes().stream()
                    .filter(branch -> branch.getName().equals(writer.getName())
                            || (isNamed(branch) && branch.getAliases().contains(writer.getFullName())))
                    .forEach(branch -> compare(writer, branch, field));
        } else if (writer.getType() != reader.getType()) {
            compareLogicalTypes(writer, reader, field);
        } else {
            switch (reader.getType()) {
                case RECORD -> compareFields(writer, reader);
                case ARRAY -> compare(writer.getElementType(), reader.getElementType(), field);
                case MAP -> compare(writer.getValueType(), reader.getValueType(), field);
                default -> compareLogicalTypes(writer, reader, field);
            }
        }
    }

    private static boolean isNamed(Schema schema) {
        return schema.getType() == Schema.Type.RECORD || schema.getType() == Schema.Type.FIXED;
    }

    private static void compareLogicalTypes(Schema writer, Schema reader, String field) {
        LogicalType written = writer.getLogicalType();
        LogicalType expected = reader.getLogicalType();
        if (written != null && expected != null && !describe(written).equals(describe(expected))) {
            throw new FormatMismatchException("The Avro field '" + field + "' was written as " + describe(written)
                    + ", and the consumer's class has " + describe(expected) + ", which would change its value."
                    + " Keep the field's type, and add a new field for the new one.");
        }
    }

    private static String describe(LogicalType type) {
        return type instanceof LogicalTypes.Decimal decimal
                ? "decimal with scale " + decimal.getScale()
                : type.getName();
    }
}
