package org.eeoutbox.jpa.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.spi.ShardId;

/** How relays and operators claim, lock and settle events. The defaults are portable. */
public interface RelayDialect {

    /** A reader for one store; it may keep state between claims. */
    default ClaimReader newClaimReader() {
        return new ClaimReader();
    }

    /** Checks the isolation level of the relay's pool, unless the dialect sets it for each transaction. */
    default void requireReadCommitted(Connection connection) throws SQLException {
        int level = connection.getTransactionIsolation();
        if (level != Connection.TRANSACTION_READ_COMMITTED) {
            throw IsolationLevels.refusal(level);
        }
    }

    /** Makes new positions follow those of stored events, if recreating or copying the tables can reset them. */
    default void restorePositions(Sql sql) throws SQLException {}

    /**
     * Waits for a row lock and returns whether the row exists.
     *
     * @param idleTimeout for a dialect that has not set it when the transaction began
     * @param row a table and a WHERE clause
     */
    default boolean lock(Sql sql, Duration idleTimeout, String row, Object... parameters) throws SQLException {
        return sql.exists(sql.syntax().selectForUpdate(row), parameters);
    }

    /** Whether the session has the privilege to {@link #lock} rows of outbox_event. */
    default boolean mayLockPendingEvents(Sql sql) throws SQLException {
        return true;
    }

    /** Whether the server refuses this session's writes, as a standby does. */
    default boolean isReadOnly(Sql sql) throws SQLException {
        return sql.connection().isReadOnly();
    }

    /** Runs an action while a pooler in front of the database cannot lend this connection's session to another client. */
    default void holdServerConnection(Connection connection, Runnable action) throws SQLException {
        action.run();
    }

    /** Applies a claim's settings to a transaction that settles without a claim. */
    default void prepareSettlement(Sql sql, Duration idleTimeout) throws SQLException {}

    /** Makes the commit of a claim's transaction wait for the disk, if it would not otherwise. */
    default void makeDurable(Sql sql) throws SQLException {}

    /** Selects rows of an event table by id. */
    default Fragment byIds(Sql sql, List<OutboxEvent> events) throws SQLException {
        return Fragment.in("id", events.stream().map(OutboxEvent::id).toList());
    }

    /** Selects rows of one shard of outbox_event in the cheapest way. */
    default Fragment inShard(Sql sql, ShardId shard, List<OutboxEvent> events) throws SQLException {
        return byIds(sql, events);
    }

    /** Selects a range of one aggregate's positions in outbox_waiting, by the index outbox_waiting_aggregate. */
    default Fragment queuedRows(Fragment range) {
        return range;
    }

    /** Locks rows by their keys without waiting for locks on other rows. */
    default void lockRows(Sql sql, String table, Fragment condition) throws SQLException {
        sql.exists(sql.syntax().selectForUpdate(table + " WHERE " + condition.text()), condition.parameters());
    }

    /** Deletes rows by their keys without waiting for locks on other rows. */
    default int delete(Sql sql, String table, Fragment condition) throws SQLException {
        return sql.update(Fragment.of("DELETE FROM " + table).where(condition));
    }

    /** Like {@link #delete}, for a range of the named index. */
    default int deleteRange(Sql sql, String table, String index, Fragment condition) throws SQLException {
        return delete(sql, table, condition);
    }

    /** Moves rows to outbox_published and returns their number; {@code columns} selects {@link EventColumns#ALL}. */
    default int moveToHistory(Sql sql, String table, String columns, Fragment condition) throws SQLException {
        sql.update(Fragment.of(intoHistory(columns) + table).where(condition));
        return delete(sql, table, condition);
    }

    /** Whether {@link #moveToHistory} is a single statement. If not, its caller must hold the shard's lock. */
    default boolean movesAtomically() {
        return false;
    }

    /** The insert into outbox_published, up to and including FROM. */
    static String intoHistory(String columns) {
        return "INSERT INTO outbox_published (" + EventColumns.ALL + ", published_at) SELECT " + columns
                + ", CURRENT_TIMESTAMP FROM ";
    }
}
