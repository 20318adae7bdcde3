package org.eeoutbox.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.Set;
import org.eeoutbox.internal.payload.FormatMismatchException;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a message with a value that the consumer's class would change or drop. Protobuf's parser silently truncates integers,
 * keeps only the last of several values, and treats a field of another wire type as unknown. Without the writer's schema, types
 * that share an encoding, such as int32 and sint32, cannot be told apart.
 */
final class WireCheck {

    /** The parser rejects what is nested more deeply. */
    private static final int MAX_DEPTH = 100;

    private static final String NEW_FIELD =
            " Keep the field's type, and add a field with a new number for the new one.";

    private final FieldDescriptor field;
    private final @Nullable FieldDescriptor written;
    private final String path;
    private final int depth;

    private WireCheck(FieldDescriptor field, @Nullable FieldDescriptor written, String path, int depth) {
        this.field = field;
        this.written = written;
        this.path = path;
        this.depth = depth;
    }

    static void require(byte[] message, Descriptor reader, @Nullable Descriptor writer) throws IOException {
        fields(CodedInputStream.newInstance(message), reader, writer, "", 0);
    }

    private static void fields(
            CodedInputStream in, Descriptor reader, @Nullable Descriptor writer, String prefix, int depth)
            throws IOException {
        if (depth > MAX_DEPTH) {
            in.skipMessage();
            return;
        }
        Set<Object> seen = new HashSet<>();
        for (int tag = in.readTag();
                tag != 0 && WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_END_GROUP;
                tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            FieldDescriptor field = reader.findFieldByNumber(number);
            if (field == null) {
                in.skipField(tag);
                continue;
            }
            WireCheck check = new WireCheck(
                    field, writer == null ? null : writer.findFieldByNumber(number), prefix + field.getName(), depth);
            check.value(in, WireFormat.getTagWireType(tag));
            if (!field.isRepeated()
                    && !seen.add(field.getContainingOneof() == null ? field : field.getContainingOneof())) {
                throw check.rejection("would overwrite another value: the producer's field is repeated, or not in this"
                        + " oneof. Declare it as the producer does.");
            }
        }
    }

    private void value(CodedInputStream in, int wireType) throws IOException {
        if (written != null && !mayReplace(written.getType(), field.getType())) {
            throw otherType();
        }
        if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            ByteString content = in.readBytes();
            try {
                delimited(content);
            } catch (InvalidProtocolBufferException e) {
                throw otherType();
            }
        } else if (wireType != wireType(field)) {
            throw otherType();
        } else if (field.getType() == FieldDescriptor.Type.GROUP) {
            nested(in);
        } else {
            number(in);
        }
    }

    private void delimited(ByteString content) throws IOException {
        if (field.getType() == FieldDescriptor.Type.MESSAGE) {
            nested(content.newCodedInput());
        } else if (field.isPackable() && (written == null || wireType(written) == wireType(field))) {
            CodedInputStream packed = content.newCodedInput();
            while (!packed.isAtEnd()) {
                number(packed);
            }
        } else if (wireType(field) != WireFormat.WIRETYPE_LENGTH_DELIMITED
                || (field.needsUtf8Check() && !content.isValidUtf8())) {
            throw otherType();
        }
    }

    private void nested(CodedInputStream in) throws IOException {
        Descriptor writer = written != null && written.getType() == field.getType() ? written.getMessageType() : null;
        fields(in, field.getMessageType(), writer, path + (field.isRepeated() ? "[]." : "."), depth + 1);
    }

    private void number(CodedInputStream in) throws IOException {
        long bits =
                switch (wireType(field)) {
                    case WireFormat.WIRETYPE_FIXED32 -> in.readFixed32();
                    case WireFormat.WIRETYPE_FIXED64 -> in.readFixed64();
                    default -> in.readInt64();
                };
        if (!decode(bits, field.getType()).equals(decode(bits, written == null ? widest() : written.getType()))) {
            throw rejection("has a number that the consumer's class would change." + NEW_FIELD);
        }
        if (field.getType() == FieldDescriptor.Type.ENUM
                && field.legacyEnumFieldTreatedAsClosed()
                && field.getEnumType().findValueByNumber((int) bits) == null) {
            throw rejection("has a value that the consumer's closed enum "
                    + field.getEnumType().getFullName() + " lacks. Add the producer's new values to that enum.");
        }
    }

    /** The type that would have written the same bits for every value of the consumer's type. */
    private FieldDescriptor.Type widest() {
        return switch (field.getType()) {
            case INT32, UINT32, BOOL, ENUM -> FieldDescriptor.Type.INT64;
            case SINT32 -> FieldDescriptor.Type.SINT64;
            default -> field.getType();
        };
    }

    private static Number decode(long bits, FieldDescriptor.Type type) {
        return switch (type) {
            case INT32, SFIXED32, ENUM -> Long.valueOf((bits << 32) >> 32);
            case UINT32, FIXED32 -> Long.valueOf(Integer.toUnsignedLong((int) bits));
            case UINT64, FIXED64 -> bits < 0 ? new BigInteger(Long.toUnsignedString(bits)) : Long.valueOf(bits);
            case SINT32 -> Long.valueOf(CodedInputStream.decodeZigZag32((int) bits));
            case SINT64 -> Long.valueOf(CodedInputStream.decodeZigZag64(bits));
            case BOOL -> Long.valueOf(bits == 0 ? 0 : 1);
            case FLOAT -> Float.valueOf(Float.intBitsToFloat((int) bits));
            case DOUBLE -> Double.valueOf(Double.longBitsToDouble(bits));
            default -> Long.valueOf(bits);
        };
    }

    /** Numbers are compared one by one. Of the other types, only bytes can stand for another. */
    private static boolean mayReplace(FieldDescriptor.Type written, FieldDescriptor.Type read) {
        return (isNumber(written) || isNumber(read))
                ? isNumber(written) && isNumber(read)
                : written == read || written == FieldDescriptor.Type.BYTES || read == FieldDescriptor.Type.BYTES;
    }

    private static boolean isNumber(FieldDescriptor.Type type) {
        return type != FieldDescriptor.Type.STRING
                && type != FieldDescriptor.Type.BYTES
                && type != FieldDescriptor.Type.MESSAGE
                && type != FieldDescriptor.Type.GROUP;
    }

    private static int wireType(FieldDescriptor field) {
        return field.getLiteType().getWireType();
    }

    private FormatMismatchException otherType() {
        return rejection("is damaged, or was written with another type than the consumer's class has." + NEW_FIELD);
    }

    private FormatMismatchException rejection(String problem) {
        return new FormatMismatchException("The Protobuf field '" + path + "' " + problem);
    }
}
