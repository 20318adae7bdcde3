package org.eeoutbox.jpa.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.CallerSql;

/** What the inbox does in the consumer's transaction. */
public interface InboxDialect {

    /** The key of a row of outbox_inbox_sequence. */
    record SequenceKey(String consumer, String source, String type, String id) {

        public static final String COLUMNS = "consumer, source, aggregatetype, aggregateid";
        public static final String WHERE =
                " WHERE consumer = ? AND source = ? AND aggregatetype = ? AND aggregateid = ?";

        /** Batches lock their rows in this order, so that they cannot deadlock on them. */
        public static final Comparator<SequenceKey> ORDER = Comparator.comparing(SequenceKey::source)
                .thenComparing(SequenceKey::type)
                .thenComparing(SequenceKey::id);

        /** The key's four parameters, followed by others. */
        public Object[] parameters(Object... more) {
            return Stream.concat(Stream.of(consumer, source, type, id), Stream.of(more))
                    .toArray();
        }
    }

    /** Whether an event is new and, if so, the highest sequence of its aggregate before it. */
    record Receipt(boolean isNew, OptionalLong before) {}

    /** Something in a transaction that its rollback removes. */
    interface TransactionMark {

        void set(CallerSql sql);

        /** Removes the mark, and returns whether it was still there. */
        boolean release(CallerSql sql);
    }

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

    /** Whether a transaction still has a key that it has stored. If not, it must roll back: the key is stored again. */
    default boolean stillHas(CallerSql sql, String consumer, String eventId) {
        return !receive(sql, consumer, eventId);
    }

    /** Whether an aborted transaction stays so until it is ended. Otherwise the next statement begins a new one. */
    default boolean remembersAbort() {
        return false;
    }

    /** Whether a commit would roll back. Only for a database that {@link #remembersAbort}. */
    default boolean isAborted(Connection connection) throws SQLException {
        return false;
    }

    /** How to notice a rollback without a write. Empty if the database has no way, or needs none. */
    default Optional<TransactionMark> transactionMark() {
        return Optional.empty();
    }

    /** Tells the author of a consumer what aborts a transaction, and how to avoid it. */
    default String abortAdvice() {
        return "A deadlock rolls back the whole transaction, so it cannot be handled within the call.";
    }

    /** Whether a query timeout applies to its own statement only. */
    default boolean hasStatementTimeouts() {
        return true;
    }

    /** {@link #receive} for a batch, in the given order. Returns whether all are new; if not, some may have been stored. */
    default boolean receiveAll(CallerSql sql, String consumer, SortedSet<String> eventIds) {
        return eventIds.stream().allMatch(id -> receive(sql, consumer, id));
    }

    /** {@link #advance} for a batch of one consumer, in the given order. New rows are missing from the result. */
    default Map<SequenceKey, Long> advanceAll(CallerSql sql, SortedMap<SequenceKey, Long> sequences) {
        Map<SequenceKey, Long> before = new HashMap<>();
        sequences.forEach((key, sequence) -> advance(sql, key, sequence).ifPresent(last -> before.put(key, last)));
        return before;
    }

    /** {@link #receiveAll} and, if all events are new, {@link #advanceAll}. Either part may be empty. */
    default Optional<Map<SequenceKey, Long>> receiveAndAdvanceAll(
            CallerSql sql, String consumer, SortedSet<String> eventIds, SortedMap<SequenceKey, Long> sequences) {
        if (!eventIds.isEmpty() && !receiveAll(sql, consumer, eventIds)) {
            return Optional.empty();
        }
        return Optional.of(sequences.isEmpty() ? Map.of() : advanceAll(sql, sequences));
    }

    /** Reads rows of {@link SequenceKey#COLUMNS} and {@code sequence_before}. */
    static Map<SequenceKey, Long> sequencesBefore(List<Object[]> rows) {
        Map<SequenceKey, Long> before = new HashMap<>();
        for (Object[] row : rows) {
            if (row[4] instanceof Number last) {
                before.put(
                        new SequenceKey((String) row[0], (String) row[1], (String) row[2], (String) row[3]),
                        last.longValue());
            }
        }
        return before;
    }

    /** Each key's four parameters and its sequence. */
    static Object[] parameters(SortedMap<SequenceKey, Long> sequences) {
        return sequences.entrySet().stream()
                .flatMap(each -> Stream.of(each.getKey().parameters(each.getValue())))
                .toArray();
    }
}
