package org.eeoutbox.ra.pgoutput;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the messages of the output plugin {@code pgoutput}, protocol version 1. No length that a message gives is
 * believed before the bytes are there, so whatever comes costs no more memory than it has.
 */
public final class PgOutput {

    private final ByteBuffer buffer;
    private final char kind;

    private PgOutput(ByteBuffer buffer) throws MalformedMessageException {
        this.buffer = buffer;
        if (!buffer.hasRemaining()) {
            throw new MalformedMessageException("A pgoutput message is empty.");
        }
        this.kind = (char) (buffer.get() & 0xff);
    }

    /**
     * Reads a message.
     *
     * @param buffer the message from its position to its limit; read to its end
     * @return the message
     * @throws MalformedMessageException if it ends too early or too late, or says what cannot be
     */
    public static Message decode(ByteBuffer buffer) throws MalformedMessageException {
        return new PgOutput(buffer).message();
    }

    private Message message() throws MalformedMessageException {
        Message message =
                switch (kind) {
                    case 'B' -> begin();
                    case 'C' -> commit();
                    case 'R' -> relation();
                    case 'I' -> insert();
                    default -> other();
                };
        if (buffer.hasRemaining()) {
            throw malformed("has trailing bytes");
        }
        return message;
    }

    private Message begin() throws MalformedMessageException {
        need(Long.BYTES + Long.BYTES + Integer.BYTES);
        buffer.getLong();
        Instant committedAt = Values.time(buffer.getLong());
        buffer.getInt();
        return new Message.Begin(committedAt);
    }

    private Message commit() throws MalformedMessageException {
        need(Byte.BYTES + 3 * Long.BYTES);
        buffer.get();
        buffer.getLong();
        long endLsn = buffer.getLong();
        buffer.getLong();
        return new Message.Commit(endLsn);
    }

    private Message relation() throws MalformedMessageException {
        need(Integer.BYTES);
        int id = buffer.getInt();
        String schema = string();
        String name = string();
        need(Byte.BYTES + Short.BYTES);
        buffer.get();
        int columns = count();
        List<Message.Column> list = new ArrayList<>();
        for (int i = 0; i < columns; i++) {
            need(Byte.BYTES);
            buffer.get();
            String column = string();
            need(Integer.BYTES + Integer.BYTES);
            list.add(new Message.Column(column, buffer.getInt()));
            buffer.getInt();
        }
        return new Message.Relation(id, schema, name, list);
    }

    private Message insert() throws MalformedMessageException {
        need(Integer.BYTES + Byte.BYTES + Short.BYTES);
        int relation = buffer.getInt();
        if (buffer.get() != 'N') {
            throw malformed("has no new row");
        }
        int columns = count();
        need(columns);
        Values values = new Values(columns);
        for (int i = 0; i < columns; i++) {
            need(Byte.BYTES);
            byte form = buffer.get();
            switch (form) {
                case 'n', 'u' -> values.set(i, form, null);
                case 'b', 't' -> values.set(i, form, value());
                default -> throw malformed("has a value of an unknown form");
            }
        }
        return new Message.Insert(relation, values);
    }

    private Message other() {
        buffer.position(buffer.limit());
        return new Message.Other(kind);
    }

    private int count() throws MalformedMessageException {
        int count = buffer.getShort();
        if (count < 0) {
            throw malformed("has a negative column count");
        }
        return count;
    }

    private byte[] value() throws MalformedMessageException {
        need(Integer.BYTES);
        int length = buffer.getInt();
        if (length < 0) {
            throw malformed("has a value of negative length");
        }
        need(length);
        byte[] value = new byte[length];
        buffer.get(value);
        return value;
    }

    private String string() throws MalformedMessageException {
        int begin = buffer.position();
        do {
            need(1);
        } while (buffer.get() != 0);
        byte[] bytes = new byte[buffer.position() - 1 - begin];
        buffer.get(begin, bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private void need(int bytes) throws MalformedMessageException {
        if (buffer.remaining() < bytes) {
            throw malformed("ends " + (bytes - buffer.remaining()) + " bytes too early");
        }
    }

    private MalformedMessageException malformed(String fault) {
        return new MalformedMessageException(
                "A message of kind '" + kind + "' " + fault + ", at byte " + buffer.position() + ".");
    }
}
