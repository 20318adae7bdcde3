package org.eeoutbox.jpa.dialect;

import java.util.OptionalLong;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.CallerSql;

/** What the inbox does in the consumer's transaction. */
public interface InboxDialect {

    /** The key of a row of outbox_inbox_sequence. */
    record SequenceKey(String consumer, String source, String type, String id) {

        public static final String COLUMNS = "consumer, source, aggregatetype, aggregateid";
        public static final String WHERE =
                " WHERE consumer = ? AND source = ? AND aggregatetype = ? AND aggregateid = ?";

        /** The key's four parameters, followed by others. */
        public Object[] parameters(Object... more) {
            return Stream.concat(Stream.of(consumer, source, type, id), Stream.of(more))
                    .toArray();
        }
    }

    /** Whether an event is new and, if so, the highest sequence of its aggregate before it. */
    record Receipt(boolean isNew, OptionalLong before) {}

    /**
     * Stores an event's key and returns whether it is new. Waits for a transaction that is storing the same key. A
     * duplicate leaves the transaction usable.
     */
    boolean receive(CallerSql sql, String consumer, String eventId);

    /** Raises an aggregate's sequence and locks its row. Returns the highest sequence before; empty for a new row. */
    OptionalLong advance(CallerSql sql, SequenceKey key, long sequence);

    /** {@link #receive} and, for a new event, {@link #advance}. */
    default Receipt receiveAndAdvance(CallerSql sql, String eventId, SequenceKey key, long sequence) {
        boolean isNew = receive(sql, key.consumer(), eventId);
        return new Receipt(isNew, isNew ? advance(sql, key, sequence) : OptionalLong.empty());
    }
}
