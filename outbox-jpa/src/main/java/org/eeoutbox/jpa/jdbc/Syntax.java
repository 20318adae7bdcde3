package org.eeoutbox.jpa.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What it takes to run portable SQL on one database. The defaults suit most databases. */
public interface Syntax {

    /** Translates a portable statement, in which CURRENT_TIMESTAMP means the time of the statement. */
    default String text(Names names, String sql) {
        return names.in(sql);
    }

    /** An expression for the current time plus one parameter in milliseconds, which may be negative. */
    default String later() {
        return "CURRENT_TIMESTAMP + CAST(? AS bigint) * INTERVAL '0.001' SECOND";
    }

    /** The clause that limits a query to its first rows. */
    default String limit(int rows) {
        return " LIMIT " + rows;
    }

    /** Like {@link #limit}, with the number of rows as a parameter. */
    default String limitParameter() {
        return " LIMIT ?";
    }

    /** The literal for a boolean column. */
    default String literal(boolean value) {
        return value ? "TRUE" : "FALSE";
    }

    /** Turns a boolean column or literal into a condition. */
    default String asCondition(String value) {
        return value;
    }

    /** Turns a condition into a value for a select list. */
    default String asValue(String condition) {
        return condition;
    }

    /** An expression for the current date. */
    default String today() {
        return "CURRENT_DATE";
    }

    /** An expression for the size of a binary column in bytes. */
    default String byteLength(String column) {
        return "OCTET_LENGTH(" + column + ")";
    }

    /** An expression for the first characters of a text column. */
    default String prefix(String column, int characters) {
        return "SUBSTRING(" + column + " FROM 1 FOR " + characters + ")";
    }

    /** A query for one row of expressions, without a table. */
    default String selectValues(String expressions) {
        return "SELECT " + expressions;
    }

    /** A query that locks rows, given as a table and a WHERE clause. Waits for other transactions. */
    default String selectForUpdate(String rows) {
        return "SELECT 1 FROM " + rows + " FOR UPDATE";
    }

    /** Like {@link #selectForUpdate}, but omits rows that are locked instead of waiting. */
    default String selectSkipLocked(String rows) {
        return selectForUpdate(rows) + " SKIP LOCKED";
    }

    /**
     * Builds a query that locks and reads up to {@code limit} rows, skipping those that are already locked. {@code
     * rows} has the table, the WHERE clause and the ORDER BY.
     */
    default String selectSkipLocked(String columns, String rows, int limit) {
        return "SELECT " + columns + " FROM " + rows + limit(limit) + " FOR UPDATE SKIP LOCKED";
    }

    /** An update up to its WHERE clause, which may refer to the table by an alias. */
    default String updateAs(String table, String alias, String assignments) {
        return "UPDATE " + table + " " + alias + " SET " + assignments;
    }

    /** Converts a value, notably an Instant or a UUID, to what the driver binds. */
    default Object parameter(Object value) {
        return value instanceof Instant time ? time.atOffset(ZoneOffset.UTC) : value;
    }

    /** Reads a time column. */
    default @Nullable Instant instant(ResultSet row, int column) throws SQLException {
        Timestamp time = row.getTimestamp(column);
        return time == null ? null : time.toInstant();
    }

    /** Reads a UUID column. Avoids {@code getObject(column, UUID.class)}, which Payara's pool calls by reflection. */
    default UUID uuid(ResultSet row, int column) throws SQLException {
        Object value = row.getObject(column);
        return value instanceof UUID id ? id : UUID.fromString(value.toString());
    }

    /** Selects aggregates' rows of outbox_blocked by its primary key. The caller holds their shard's lock. */
    default Fragment blockedRows(Sql sql, String channel, String type, List<String> ids) throws SQLException {
        return Fragment.of("channel = ? AND aggregatetype = ?", channel, type)
                .and(ids.size() == 1 ? Fragment.of("aggregateid = ?", ids.get(0)) : Fragment.in("aggregateid", ids));
    }

    /** Whether outbox_event has the partial index outbox_event_parked. */
    default boolean indexesParkedCopies(Sql sql) throws SQLException {
        return false;
    }

    /**
     * Returns the given non-ASCII code points that the database or this connection cannot store. Runs in a transaction.
     */
    default Set<Integer> lacking(Sql sql, Set<Integer> characters) throws SQLException {
        return Set.of();
    }

    /** Keeps the driver from loading the whole result into memory. */
    default void stream(Statement query) throws SQLException {
        query.setFetchSize(100);
    }

    /** Makes the transaction's next statements use indexes that the planner would underrate, or ends that. */
    default void preferIndexes(Connection connection, boolean prefer) throws SQLException {}

    /**
     * Turns auto-commit off, and gives the transaction that begins READ COMMITTED and an idle timeout without changing the
     * session. Returns false, and does nothing, if the database cannot do that.
     */
    default boolean beginReadCommitted(Connection connection, Duration idleTimeout) throws SQLException {
        return false;
    }

    /** Applies session settings before a local transaction, which the server should end if it idles too long. */
    default void begin(Connection connection, Duration idleTimeout) throws SQLException {}

    /** Undoes {@link #begin} after the transaction. */
    default void end(Connection connection) throws SQLException {}
}
