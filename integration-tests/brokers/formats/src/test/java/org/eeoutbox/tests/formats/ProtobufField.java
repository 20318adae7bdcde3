package org.eeoutbox.tests.formats;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A field of a generated proto3 schema. Also generates values, and says what they mean. */
record ProtobufField(int number, FieldDescriptor.Type type, Label label) {

    static final List<FieldDescriptor.Type> TYPES = Stream.of(FieldDescriptor.Type.values())
            .filter(type -> type != FieldDescriptor.Type.GROUP && type != FieldDescriptor.Type.MESSAGE)
            .toList();

    enum Label {
        IMPLICIT,
        OPTIONAL,
        ONEOF,
        REPEATED
    }

    /** A message {@code Event} with these fields, and a field {@code part} whose message has them too. */
    static Descriptor event(String fileName, List<ProtobufField> fields) throws DescriptorValidationException {
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setName(fileName + ".proto")
                .setPackage("generated")
                .setSyntax("proto3");
        file.addMessageType(message("Event", fields)
                .addField(FieldDescriptorProto.newBuilder()
                        .setName("part")
                        .setNumber(99)
                        .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL)
                        .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                        .setTypeName(".generated.Part")));
        file.addMessageType(message("Part", fields));
        var colour = file.addEnumTypeBuilder().setName("Colour");
        colour.addValueBuilder().setName("NONE").setNumber(0);
        colour.addValueBuilder().setName("RED").setNumber(1);
        return FileDescriptor.buildFrom(file.build(), new FileDescriptor[0]).findMessageTypeByName("Event");
    }

    private static DescriptorProto.Builder message(String name, List<ProtobufField> fields) {
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(name);
        // The oneofs that stand for "optional" must follow the real ones.
        for (Label label : List.of(Label.ONEOF, Label.OPTIONAL, Label.IMPLICIT, Label.REPEATED)) {
            fields.stream().filter(field -> field.label == label).forEach(field -> field.addTo(message));
        }
        return message;
    }

    private void addTo(DescriptorProto.Builder message) {
        FieldDescriptorProto.Builder field = message.addFieldBuilder()
                .setName(name())
                .setNumber(number)
                .setType(type.toProto())
                .setLabel(
                        label == Label.REPEATED
                                ? FieldDescriptorProto.Label.LABEL_REPEATED
                                : FieldDescriptorProto.Label.LABEL_OPTIONAL);
        if (type == FieldDescriptor.Type.ENUM) {
            field.setTypeName(".generated.Colour");
        }
        if (label == Label.OPTIONAL) {
            field.setProto3Optional(true);
        }
        if (hasPresence()) {
            field.setOneofIndex(message.getOneofDeclCount());
            message.addOneofDeclBuilder().setName((label == Label.OPTIONAL ? "_" : "one_") + name());
        }
    }

    String name() {
        return "f" + number;
    }

    boolean hasPresence() {
        return label == Label.OPTIONAL || label == Label.ONEOF;
    }

    static Message value(Descriptor type, Random random) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            if (field.isRepeated()) {
                for (int i = random.nextInt(3); i > 0; i--) {
                    message.addRepeatedField(field, value(field, random));
                }
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE || random.nextInt(3) > 0) {
                message.setField(field, value(field, random));
            }
        }
        return message.build();
    }

    private static Object value(FieldDescriptor field, Random random) {
        long number = AvroField.any(List.of(0L, 12_345L, -12_345L, random.nextLong()), random);
        return switch (field.getJavaType()) {
            case INT -> (int) number;
            case LONG -> number;
            case FLOAT -> number / 7f;
            case DOUBLE -> number / 7d;
            case BOOLEAN -> number != 0;
            case STRING -> number == 0 ? "" : "secret é";
            case BYTE_STRING ->
                number < 0
                        ? ByteString.copyFrom(new byte[] {-1})
                        : ByteString.copyFromUtf8("secret".repeat(number == 0 ? 0 : 1));
            case ENUM -> field.getEnumType().findValueByNumber(number == 0 ? 0 : 1);
            case MESSAGE -> value(field.getMessageType(), random);
        };
    }

    /** The values of this field's number. Where either side has no presence, a single zero means the same as nothing. */
    List<Object> meaning(Message message, ProtobufField otherSide) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByNumber(number);
        List<Object> values = new ArrayList<>();
        if (field.isRepeated()) {
            ((List<?>) message.getField(field)).forEach(value -> values.add(meaning(value)));
        } else if (message.hasField(field)) {
            values.add(meaning(message.getField(field)));
        }
        boolean zero = values.equals(List.of(BigDecimal.ZERO)) || values.equals(List.of(ByteString.EMPTY));
        return zero && (label == Label.IMPLICIT || otherSide.label == Label.IMPLICIT) ? List.of() : values;
    }

    private Object meaning(Object value) {
        return switch (type) {
            case STRING -> ByteString.copyFromUtf8((String) value);
            case BYTES -> value;
            case BOOL -> (boolean) value ? BigDecimal.ONE : BigDecimal.ZERO;
            case ENUM -> new BigDecimal(((EnumValueDescriptor) value).getNumber());
            case UINT32, FIXED32 -> new BigDecimal(Integer.toUnsignedString((int) value));
            case UINT64, FIXED64 -> new BigDecimal(Long.toUnsignedString((long) value));
            case FLOAT, DOUBLE -> {
                double number = ((Number) value).doubleValue();
                yield Double.isFinite(number) ? new BigDecimal(number) : value;
            }
            default -> new BigDecimal(value.toString());
        };
    }
}
