package org.eeoutbox.jpa.dialect;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Mutex;

/** How one database removes rows that are no longer needed. */
public interface RetentionDialect {

    /** Runs and commits short transactions. */
    interface Runner {
        <T> T run(Sql.Work<T> work) throws SQLException;

        /** Runs queries that need no transaction, and saves the statements of one. */
        default <T> T read(Sql.Work<T> queries) throws SQLException {
            return run(queries);
        }

        /** Runs on one node at a time; empty if another node is at work. */
        <T> Optional<T> alone(Sql.Work<T> work) throws SQLException;
    }

    /** Hands the rows of a history table, up to a time, to the application's archives. */
    interface Archiver {
        void archive(Sql sql, String table, Instant until) throws SQLException;
    }

    /** The storage behind outbox_published. */
    interface HistoryTables {
        /**
         * Drops what can go as a whole, and returns the tables whose old rows must be deleted in batches.
         *
         * @param retention how long new rows will be kept
         * @param before only rows published before this time may go
         */
        List<String> rotate(Duration retention, Instant before, Archiver archiver) throws SQLException;

        /** Does the indexing that settlements leave for later, as far as it is due at a time by the database's clock. */
        default void index(Instant now) throws SQLException {}
    }

    /** The progress of an external publisher. Not thread-safe. */
    interface ReaderProgress {
        /** Throws {@link OutboxConfigurationException} if the reader would miss events stored from now on. */
        void requireReady(Sql sql, Names names) throws SQLException;

        /** Removes the events that the reader has acked, and hands it those that have become due. */
        void follow() throws SQLException;
    }

    /** Takes a mutex without waiting. Where it can, limits the transaction's idle time and its waits for locks. */
    default boolean tryLock(Sql sql, Mutex mutex, Duration idleTimeout, Duration lockTimeout) throws SQLException {
        return sql.exists(sql.syntax().selectSkipLocked(mutex.row()));
    }

    /** Deletes up to {@code limit} rows of outbox_inbox_sequence last seen more than {@code days} days ago. */
    int forgetSequences(Sql sql, long days, int limit) throws SQLException;

    default HistoryTables history(Runner runner, Names names) {
        return (retention, before, archiver) -> List.of("outbox_published");
    }

    /** Returns a tracker of what an external reader has acked; empty if the database cannot report that. */
    default Optional<ReaderProgress> readerProgress(
            Runner runner, String slot, String publication, Sql.Work<Boolean> history, LongSupplier nanoClock) {
        return Optional.empty();
    }

    /** The rows of outbox_aggregate after a key, in a form that the database reads as a range of the primary key. */
    default Fragment countersAfter(String channel, String type, String id) {
        return Fragment.of("(channel, aggregatetype, aggregateid) > (?, ?, ?)", channel, type, id);
    }
}
