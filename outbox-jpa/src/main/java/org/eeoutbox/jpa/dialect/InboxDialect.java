package org.eeoutbox.jpa.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.AggregateClause;

/** What the inbox does in the consumer's transaction. */
public interface InboxDialect {

    /** The key of a row of outbox_inbox_sequence. */
    record SequenceKey(String consumer, String source, String type, String id) {

        public static final String COLUMNS = "consumer, source, aggregatetype, aggregateid";
        public static final String WHERE = " WHERE consumer = ? AND source = ? AND " + AggregateClause.TYPE_AND_ID;

        /** The key's four parameters, followed by others. */
        public Object[] parameters(Object... more) {
            return Stream.concat(Stream.of(consumer, source, type, id), Stream.of(more))
                    .toArray();
        }
    }

    /** Whether an event is new and, if so, the highest sequence of its aggregate before it. */
    record Receipt(boolean isNew, OptionalLong before) {}

    /**
     * Detects that a consumer's call has ended the database transaction behind JTA's back. The mark, such as a savepoint or
     * the transaction's id, is taken before the call and checked after it.
     */
    interface TransactionMark {

        /** Whether the mark is still there. Call it on the marked transaction's connection, as often as needed. */
        boolean remains(CallerSql sql);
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

    /** Marks a transaction that has written something. The mark ends with it, by a commit as by a rollback. */
    TransactionMark markTransaction(CallerSql sql);

    /**
     * How to set a mark that needs no write, and that only a rollback removes. Empty if the database has no way, or needs
     * none.
     */
    default Optional<Function<CallerSql, TransactionMark>> rollbackMark() {
        return Optional.empty();
    }

    /**
     * Rolls back the transaction of a batch whose call hangs and may go on using the connection, and returns whether it has. That
     * call could still commit later writes without its inbox key, so a database whose lock waits time out does nothing.
     *
     * @param mark a transaction that has lost it is left alone, since its call's key may be durable
     */
    default boolean rollBackFromOutside(Sql sql, BooleanSupplier mark) throws SQLException {
        return false;
    }

    /** Tells the author of a consumer what aborts a transaction, and how to avoid it. */
    default String abortAdvice() {
        return "A deadlock rolls back the whole transaction, so it cannot be handled within the call.";
    }

    /** Whether a query timeout applies to its own statement only. */
    default boolean hasStatementTimeouts() {
        return true;
    }
}
