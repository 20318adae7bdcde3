package org.eeoutbox.tests.formats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.AbstractMessage;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.tests.formats.ProtobufField.Label;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Generates a consumer's schema, a change to it, and values. What is delivered means what was fired. Everything else is rejected
 * with the field's path and without its value. {@code -Dseed=} chooses other cases.
 */
class ProtobufPropertyTest {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int FIELDS = 4;
    private static final int VALUES = 4;

    /** The types of a family encode the same value in the same way. */
    private static final List<Set<FieldDescriptor.Type>> FAMILIES = List.of(
            Set.of(
                    FieldDescriptor.Type.INT32,
                    FieldDescriptor.Type.INT64,
                    FieldDescriptor.Type.UINT32,
                    FieldDescriptor.Type.BOOL,
                    FieldDescriptor.Type.ENUM),
            Set.of(FieldDescriptor.Type.SINT32, FieldDescriptor.Type.SINT64),
            Set.of(FieldDescriptor.Type.STRING, FieldDescriptor.Type.BYTES));

    /** These changes lose nothing, so they must not be rejected. */
    private static final Set<List<FieldDescriptor.Type>> WIDENINGS = Set.of(
            List.of(FieldDescriptor.Type.INT32, FieldDescriptor.Type.INT64),
            List.of(FieldDescriptor.Type.UINT32, FieldDescriptor.Type.INT64),
            List.of(FieldDescriptor.Type.BOOL, FieldDescriptor.Type.INT32),
            List.of(FieldDescriptor.Type.SINT32, FieldDescriptor.Type.SINT64),
            List.of(FieldDescriptor.Type.STRING, FieldDescriptor.Type.BYTES));

    /** Stands for a class that protoc has generated, of which the outbox needs only the default instance. */
    public abstract static class Consumer extends AbstractMessage {

        private static Descriptor schema;

        public static Message getDefaultInstance() {
            return DynamicMessage.getDefaultInstance(schema);
        }
    }

    private final Random random = new Random(SEED);
    private final List<String> violations = new ArrayList<>();
    private int rejected;

    @ParameterizedTest(name = "registry: {0}")
    @ValueSource(booleans = {false, true})
    void anEventArrivesEqualOrFailsByName(boolean registry) throws Exception {
        int cases = registry ? 80 : 2000;
        try (Route route = Route.protobuf(registry)) {
            for (int i = 0; i < cases; i++) {
                List<ProtobufField> read =
                        IntStream.rangeClosed(1, FIELDS).mapToObj(this::field).toList();
                List<ProtobufField> written = new ArrayList<>(read);
                written.set(0, change(read.get(0)));
                // The producer also lacks the last field, and has a new one.
                written.set(FIELDS - 1, field(FIELDS + 1));
                if (registry || !needsTheWritersSchema(written.get(0), read.get(0))) {
                    Consumer.schema = ProtobufField.event("read", read);
                    check(route, ProtobufField.event("written" + i, written), written, read);
                }
            }
        }
        assertThat(violations).as("violations with seed %d", SEED).isEmpty();
        assertThat(rejected).isGreaterThan(cases / 4);
    }

    private ProtobufField field(int number) {
        return new ProtobufField(
                number, AvroField.any(ProtobufField.TYPES, random), AvroField.any(List.of(Label.values()), random));
    }

    /** Mostly to a type of the same wire type, since those are confused. */
    private ProtobufField change(ProtobufField field) {
        ProtobufField other = field(field.number());
        List<FieldDescriptor.Type> similar = ProtobufField.TYPES.stream()
                .filter(type -> wireType(type) == wireType(field.type()))
                .toList();
        return new ProtobufField(
                field.number(),
                random.nextInt(4) == 0 ? other.type() : AvroField.any(similar, random),
                random.nextBoolean() ? other.label() : field.label());
    }

    /** The bytes alone do not tell these types apart, as the manual says. */
    private static boolean needsTheWritersSchema(ProtobufField written, ProtobufField read) {
        return written.type() != read.type()
                && FAMILIES.stream()
                        .noneMatch(family -> family.contains(written.type()) && family.contains(read.type()))
                && !Collections.disjoint(wireTypes(written), wireTypes(read));
    }

    private static List<Integer> wireTypes(ProtobufField field) {
        return field.label() == Label.REPEATED
                ? List.of(wireType(field.type()), WireFormat.WIRETYPE_LENGTH_DELIMITED)
                : List.of(wireType(field.type()));
    }

    private static int wireType(FieldDescriptor.Type type) {
        return WireFormat.FieldType.valueOf(type.name()).getWireType();
    }

    private void check(Route route, Descriptor writer, List<ProtobufField> written, List<ProtobufField> read) {
        ProtobufField before = written.get(0);
        ProtobufField after = read.get(0);
        boolean compatible = (before.type() == after.type() || WIDENINGS.contains(List.of(before.type(), after.type())))
                && (before.label() != Label.REPEATED || after.label() == Label.REPEATED);
        for (int i = 0; i < VALUES; i++) {
            Message fired = ProtobufField.value(writer, random);
            try {
                Message delivered = (Message) route.deliver(fired, Consumer.class);
                for (int field = 0; field < FIELDS - 1; field++) {
                    compare(written.get(field), fired, read.get(field), delivered);
                    compare(written.get(field), part(fired), read.get(field), part(delivered));
                }
            } catch (OutboxPayloadException e) {
                rejected++;
                if (compatible
                        || !e.getMessage().matches(".*'(part\\.)?f1'.*")
                        || e.getMessage().matches(".*(secret|\\d{4}).*")) {
                    violations.add(before + " as " + after + " was rejected with: " + e.getMessage());
                }
            }
        }
    }

    private static Message part(Message event) {
        return (Message) event.getField(event.getDescriptorForType().findFieldByName("part"));
    }

    private void compare(ProtobufField written, Message fired, ProtobufField read, Message delivered) {
        List<Object> expected = written.meaning(fired, read);
        List<Object> actual = read.meaning(delivered, written);
        if (!expected.equals(actual)) {
            violations.add(written + " as " + read + ": " + expected + " arrived as " + actual);
        }
    }
}
