package org.eeoutbox.ra.pgoutput;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Messages as the protocol's documentation describes them, whole, cut off, and spoiled in every way. */
class PgOutputTest {

    private static final UUID ID = UUID.fromString("0192f0c1-2345-7abc-8def-0123456789ab");

    private interface Body {
        void write(DataOutputStream out) throws IOException;
    }

    private static byte[] message(char kind, Body body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(kind);
            body.write(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void text(DataOutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.writeByte(0);
    }

    private static void binary(DataOutputStream out, byte[] value) throws IOException {
        out.writeByte('b');
        out.writeInt(value.length);
        out.write(value);
    }

    private static byte[] begin() {
        return message('B', out -> {
            out.writeLong(0x16B3748L);
            out.writeLong(817_214_400_123_456L);
            out.writeInt(741);
        });
    }

    private static byte[] commit() {
        return message('C', out -> {
            out.writeByte(0);
            out.writeLong(0x16B3748L);
            out.writeLong(0x16B3778L);
            out.writeLong(817_214_400_123_456L);
        });
    }

    private static byte[] relation() {
        return message('R', out -> {
            out.writeInt(16_384);
            text(out, "public");
            text(out, "outbox_event");
            out.writeByte('d');
            out.writeShort(2);
            out.writeByte(1);
            text(out, "id");
            out.writeInt(2950);
            out.writeInt(-1);
            out.writeByte(0);
            text(out, "Größe");
            out.writeInt(25);
            out.writeInt(-1);
        });
    }

    private static byte[] insert() {
        return message('I', out -> {
            out.writeInt(16_384);
            out.writeByte('N');
            out.writeShort(7);
            ByteBuffer id =
                    ByteBuffer.allocate(16).putLong(ID.getMostSignificantBits()).putLong(ID.getLeastSignificantBits());
            binary(out, id.array());
            binary(out, "é 漢 🎉".getBytes(StandardCharsets.UTF_8));
            binary(out, ByteBuffer.allocate(8).putLong(-7).array());
            binary(out, ByteBuffer.allocate(4).putInt(1 << 30).array());
            binary(out, ByteBuffer.allocate(8).putLong(-1).array());
            out.writeByte('n');
            out.writeByte('t');
            out.writeInt(2);
            out.write("42".getBytes(StandardCharsets.US_ASCII));
        });
    }

    static Stream<byte[]> messages() {
        return Stream.of(begin(), commit(), relation(), insert());
    }

    private static Message decode(byte[] message) throws MalformedMessageException {
        return PgOutput.decode(ByteBuffer.wrap(message));
    }

    @Test
    void aTransactionIsReadWithItsTimeAndItsEnd() throws Exception {
        assertThat(decode(begin())).isEqualTo(new Message.Begin(Instant.parse("2025-11-23T12:00:00.123456Z")));
        assertThat(decode(commit())).isEqualTo(new Message.Commit(0x16B3778L));
    }

    @Test
    void aTableIsReadWithItsColumns() throws Exception {
        assertThat(decode(relation()))
                .isEqualTo(new Message.Relation(
                        16_384,
                        "public",
                        "outbox_event",
                        List.of(new Message.Column("id", 2950), new Message.Column("Größe", 25))));
    }

    @Test
    void valuesAreReadInTheirBinaryForms() throws Exception {
        Message.Insert insert = (Message.Insert) decode(insert());
        Values values = insert.values();
        assertThat(insert.relation()).isEqualTo(16_384);
        assertThat(values.size()).isEqualTo(7);
        assertThat(values.uuid(0)).isEqualTo(ID);
        assertThat(values.text(1)).isEqualTo("é 漢 🎉");
        assertThat(values.number(2)).isEqualTo(-7);
        assertThat(values.number(3)).isEqualTo(1 << 30);
        assertThat(values.time(4)).isEqualTo(Instant.parse("1999-12-31T23:59:59.999999Z"));
        assertThat(values.isNull(5)).isTrue();
        assertThat(values.text(5)).isNull();
    }

    @Test
    void aValueOfAnotherFormIsRefused() throws Exception {
        Values values = ((Message.Insert) decode(insert())).values();
        assertThatThrownBy(() -> values.number(1)).isInstanceOf(MalformedMessageException.class);
        assertThatThrownBy(() -> values.number(5)).isInstanceOf(MalformedMessageException.class);
        assertThatThrownBy(() -> values.uuid(1)).isInstanceOf(MalformedMessageException.class);
        assertThatThrownBy(() -> values.time(1)).isInstanceOf(MalformedMessageException.class);
        assertThatThrownBy(() -> values.bytes(6))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("binary");
    }

    @Test
    void whatTellsOfNoNewRowIsPassedOver() throws Exception {
        assertThat(decode(message('D', out -> out.writeInt(1)))).isEqualTo(new Message.Other('D'));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void aMessageThatBreaksOffIsRefused(byte[] whole) {
        for (int length = 0; length < whole.length; length++) {
            ByteBuffer part = ByteBuffer.wrap(whole, 0, length);
            assertThatThrownBy(() -> PgOutput.decode(part))
                    .as("the first %s bytes", length)
                    .isInstanceOf(MalformedMessageException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("messages")
    void aMessageThatGoesOnIsRefused(byte[] whole) {
        byte[] longer = java.util.Arrays.copyOf(whole, whole.length + 1);
        assertThatThrownBy(() -> decode(longer)).isInstanceOf(MalformedMessageException.class);
    }

    /** Whatever comes is read or refused, at once and in no more memory than it has: a length is never believed. */
    @ParameterizedTest
    @MethodSource("messages")
    @Tag("smoke")
    void aSpoiledMessageIsReadOrRefused(byte[] whole) {
        Random random = new Random(whole.length);
        int refused = 0;
        for (int round = 0; round < 200_000; round++) {
            byte[] spoiled = whole.clone();
            int changes = 1 + random.nextInt(4);
            for (int i = 0; i < changes; i++) {
                spoiled[random.nextInt(spoiled.length)] = (byte) random.nextInt();
            }
            try {
                readAll(decode(spoiled));
            } catch (MalformedMessageException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    private static void readAll(Message message) throws MalformedMessageException {
        if (message instanceof Message.Insert insert) {
            for (int i = 0; i < insert.values().size(); i++) {
                insert.values().isNull(i);
                insert.values().text(i);
            }
        }
    }
}
