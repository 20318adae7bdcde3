package org.eeoutbox.jpa.db.h2;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.dialect.RelayDialect;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.jspecify.annotations.NullMarked;

/** H2, for development. An embedded database ends with its server, so it needs no idle timeout. */
@NullMarked
public final class H2Dialect implements Dialect {

    @Override
    public Release minimum() {
        return new Release("H2", 2, 2);
    }

    /**
     * H2 adds a column by copying the table, so concurrent migrations can lose each other's columns. A string literal is
     * the same object in all WARs of a server.
     */
    @Override
    public Object migrationMonitor() {
        return "org.eeoutbox.jpa.db.h2.migration";
    }

    /** MERGE fails when two sessions create the same row, so the writers of a channel take turns. */
    @Override
    public List<Counter> advanceCounters(CallerSql sql, List<Counter> increments) {
        increments.stream()
                .map(Counter::channel)
                .distinct()
                .forEach(name -> sql.query("SELECT channel FROM outbox_channel WHERE channel = ? FOR UPDATE", name));
        String row = "(CAST(? AS varchar(100)), CAST(? AS varchar(100)), CAST(? AS varchar(255)), CAST(? AS bigint))";
        return Counter.of(sql.query(
                "SELECT " + Counter.COLUMNS + " FROM FINAL TABLE (MERGE INTO outbox_aggregate a USING (VALUES "
                        + Sql.repeat(row, increments.size()) + ") v (c, t, i, n)"
                        + " ON a.channel = v.c AND a.aggregatetype = v.t AND a.aggregateid = v.i"
                        + " WHEN MATCHED THEN UPDATE SET last_sequence = GREATEST(a.last_sequence, "
                        + SequenceFloor.RESTART.expression(this) + ") + v.n"
                        + " WHEN NOT MATCHED THEN INSERT (" + Counter.COLUMNS + ") VALUES (v.c, v.t, v.i, v.n + "
                        + SequenceFloor.START.expression(this) + "))",
                Counter.parameters(increments)));
    }

    /** MERGE with KEY, unlike MERGE with USING, waits for a session that is creating the same row. */
    @Override
    public boolean receive(CallerSql sql, String consumer, String eventId) {
        String known = "SELECT COUNT(*) FROM OLD TABLE (MERGE INTO outbox_inbox (consumer, event_id, processed_at)"
                + " KEY (consumer, event_id) VALUES (?, ?, CURRENT_TIMESTAMP))";
        return sql.number(known, consumer, eventId).orElseThrow() == 0;
    }

    @Override
    public TransactionMark markTransaction(CallerSql sql) {
        String query = "SELECT CAST(TRANSACTION_ID() AS bigint)";
        OptionalLong id = sql.number(query);
        return later -> id.isPresent() && later.number(query).equals(id);
    }

    /** The connection stays out of auto-commit. Only later DDL would commit, which is acceptable for development. */
    @Override
    public boolean rollBackFromOutside(Sql sql, BooleanSupplier mark) throws SQLException {
        if (!mark.getAsBoolean()) {
            return false;
        }
        sql.execute("ROLLBACK");
        return true;
    }

    /** H2 keeps it for the connection. Its own lock timeout is short. */
    @Override
    public boolean hasStatementTimeouts() {
        return false;
    }

    @Override
    public OptionalLong advance(CallerSql sql, SequenceKey key, long sequence) {
        sql.update(
                "MERGE INTO outbox_inbox_sequence (" + SequenceKey.COLUMNS + ", seen_on) KEY (" + SequenceKey.COLUMNS
                        + ") VALUES (?, ?, ?, ?, CURRENT_DATE)",
                key.parameters());
        String raise = "SELECT sequence_before FROM FINAL TABLE (UPDATE outbox_inbox_sequence"
                + " SET sequence_before = NULLIF(last_sequence, -1),"
                + " last_sequence = GREATEST(last_sequence, CAST(? AS bigint))" + SequenceKey.WHERE + ")";
        return sql.number(raise, sequence, key.consumer(), key.source(), key.type(), key.id());
    }

    @Override
    public int forgetSequences(Sql sql, long days, int limit) throws SQLException {
        String old = "seen_on < DATEADD(DAY, -CAST(? AS integer), CURRENT_DATE)";
        return sql.update("DELETE FROM outbox_inbox_sequence WHERE " + old + limit(limit), days);
    }

    @Override
    public int moveToHistory(Sql sql, String table, String columns, Fragment condition) throws SQLException {
        Fragment delete = Fragment.of("DELETE FROM " + table).where(condition);
        return sql.update(
                Fragment.of(RelayDialect.intoHistory(columns) + "OLD TABLE ").append(delete.parenthesized()));
    }

    @Override
    public boolean movesAtomically() {
        return true;
    }

    @Override
    public boolean exists(Connection connection, Names names, String relation) throws SQLException {
        String schema = names.schema() == null ? "SCHEMA()" : "'" + names.schema() + "'";
        String query = "SELECT 1 FROM (SELECT table_name AS n FROM information_schema.tables WHERE table_schema = "
                + schema + " UNION ALL SELECT index_name FROM information_schema.indexes WHERE table_schema = " + schema
                + ") r WHERE n IN (?, ?)";
        // Not by LOWER(n), which depends on the default locale.
        String name = names.value(relation);
        String folded = names.areQuoted() ? name : name.toUpperCase(Locale.ROOT);
        for (int tries = 1; ; tries++) {
            try {
                return Sql.verbatim(connection).exists(query, name, folded);
            } catch (SQLException e) {
                // H2 reads a table's indexes without a lock, while another node may be creating one.
                if (!(e.getCause() instanceof ConcurrentModificationException) || tries == 5) {
                    throw e;
                }
            }
        }
    }
}
