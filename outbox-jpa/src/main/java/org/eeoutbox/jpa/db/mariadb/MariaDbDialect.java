package org.eeoutbox.jpa.db.mariadb;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.eeoutbox.jpa.dialect.innodb.InnoDbDialect;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/** MariaDB. */
@NullMarked
public final class MariaDbDialect extends InnoDbDialect {

    @Override
    public Release minimum() {
        return new Release("MariaDB", 10, 11);
    }

    @Override
    protected List<String> idleTimeouts() {
        return List.of(
                "idle_transaction_timeout", "idle_readonly_transaction_timeout", "idle_write_transaction_timeout");
    }

    /** Locks an existing counter but not the gap beside it. RETURNING never reads from an older snapshot. */
    @Override
    public List<Counter> advanceCounters(CallerSql sql, List<Counter> increments) {
        return Counter.of(sql.query(
                upsertCounters(increments.size(), "", "VALUES(last_sequence)") + " RETURNING " + Counter.COLUMNS,
                Counter.parameters(increments)));
    }

    /** Assignments run from left to right. */
    @Override
    public OptionalLong advance(CallerSql sql, SequenceKey key, long sequence) {
        return sql.number(
                "INSERT INTO outbox_inbox_sequence (" + SequenceKey.COLUMNS + ", last_sequence, seen_on)"
                        + " VALUES (?, ?, ?, ?, ?, UTC_DATE()) ON DUPLICATE KEY UPDATE sequence_before = last_sequence,"
                        + " last_sequence = GREATEST(last_sequence, VALUES(last_sequence)), seen_on = VALUES(seen_on)"
                        + " RETURNING sequence_before",
                key.parameters(sequence));
    }

    /**
     * With innodb_snapshot_isolation, the default since 11.6.2, a transaction at REPEATABLE READ may not write to a row
     * that has changed since its first read, and transactions of one aggregate share its counter.
     */
    @Override
    public Optional<String> advice(Connection connection) throws SQLException {
        if (connection.getTransactionIsolation() <= Connection.TRANSACTION_READ_COMMITTED) {
            return super.advice(connection);
        }
        String enabled = "SHOW SESSION VARIABLES WHERE variable_name = 'innodb_snapshot_isolation' AND value = 'ON'";
        return Sql.verbatim(connection).exists(enabled)
                ? Optional.of("The application's connections run at REPEATABLE READ with innodb_snapshot_isolation:"
                        + " if concurrent transactions fire events for one aggregate, all but one are rolled"
                        + " back (error 1020). Set the pool's isolation level to READ COMMITTED.")
                : Optional.empty();
    }

    @Override
    public int delete(Sql sql, String table, Fragment condition) throws SQLException {
        return deleteRange(sql, table, "PRIMARY", condition);
    }

    /** Without the hint, deleting most rows of a table scans all of them and waits for uncommitted ones. */
    @Override
    public int deleteRange(Sql sql, String table, String index, Fragment condition) throws SQLException {
        return sql.update(Fragment.of("DELETE t FROM " + table + " t FORCE INDEX (" + index + ")")
                .where(condition));
    }
}
