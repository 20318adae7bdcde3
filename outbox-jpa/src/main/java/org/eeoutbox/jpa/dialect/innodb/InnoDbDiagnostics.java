package org.eeoutbox.jpa.dialect.innodb;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.jpa.dialect.Diagnostics;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/** Checks a MariaDB or MySQL server. */
@NullMarked
public final class InnoDbDiagnostics implements Diagnostics {

    private static final int TABLE_ACCESS_DENIED = 1142;
    private static final int COLUMN_ACCESS_DENIED = 1143;
    private static final int GLOBAL_ACCESS_DENIED = 1227;

    @Override
    public boolean supports(Dialect dialect) {
        return dialect instanceof InnoDbDialect;
    }

    @Override
    public boolean isGranted(Sql sql, String privilege, String relation) throws SQLException {
        return switch (privilege) {
            case "SELECT" -> mayRun(sql, "SELECT * FROM " + relation + " WHERE 1 = 0");
            case "INSERT" -> mayRun(sql, "INSERT IGNORE INTO " + relation + " () VALUES ()");
            case "DELETE" -> mayRun(sql, "DELETE FROM " + relation + " WHERE 1 = 0");
            // Finding a column needs SELECT, and so do the outbox's updates.
            case "UPDATE" ->
                isGranted(sql, "SELECT", relation)
                        && isGranted(
                                sql,
                                privilege,
                                relation,
                                sql.strings("SHOW COLUMNS FROM " + relation).get(0));
            // SHOW VIEW only makes a table visible, which the schema check covers.
            default -> true;
        };
    }

    @Override
    public boolean isGranted(Sql sql, String privilege, String table, String column) throws SQLException {
        return switch (privilege) {
            case "SELECT" -> mayRun(sql, "SELECT " + column + " FROM " + table + " WHERE 1 = 0");
            case "INSERT" -> mayRun(sql, "INSERT IGNORE INTO " + table + " (" + column + ") VALUES (NULL)");
            default -> mayRun(sql, "UPDATE " + table + " SET " + column + " = NULL WHERE 1 = 0");
        };
    }

    /** The catalog omits privileges that come from roles. EXPLAIN checks them without running the statement. */
    private static boolean mayRun(Sql sql, String statement) throws SQLException {
        try {
            sql.execute("EXPLAIN " + statement);
            return true;
        } catch (SQLException e) {
            if (e.getErrorCode() == TABLE_ACCESS_DENIED || e.getErrorCode() == COLUMN_ACCESS_DENIED) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public long estimatedRows(Sql sql, Names names, String table) throws SQLException {
        String query = "SELECT table_rows FROM information_schema.tables" + InnoDbDialect.inSchema(names)
                + " AND table_name = ?";
        return Sql.verbatim(sql.connection())
                .first(row -> row.getLong(1), query, names.value(table))
                .orElse(0L);
    }

    @Override
    public List<Finding> isolation(Sql sql) throws SQLException {
        List<Finding> findings = new ArrayList<>();
        if (sql.exists("SELECT 1 FROM DUAL WHERE @@log_bin AND @@binlog_format = 'STATEMENT'")) {
            findings.add(Finding.error(
                    "binlog_format is STATEMENT, which rejects the relay's writes at READ COMMITTED.",
                    set("binlog_format = 'ROW'")));
        }
        // Percona has wsrep_on only for sessions, and turns it on even without a provider.
        if (sql.exists("SHOW VARIABLES WHERE variable_name = 'wsrep_on' AND value = 'ON'")
                && sql.exists("SHOW VARIABLES WHERE variable_name = 'wsrep_provider' AND value NOT IN ('', 'none')")) {
            findings.add(Finding.error(
                    "This server is a Galera node. Row locks hold on one node only, so events can be published out of order.",
                    "Use one primary with semi-synchronous replicas."));
        }
        return findings;
    }

    /** MariaDB's value 3 flushes at commit too. */
    @Override
    public List<Finding> durability(Sql sql) throws SQLException {
        return sql.list(
                row -> Diagnostics.notDurable(
                        row.getString(1) + " is " + row.getString(2), set(row.getString(1) + " = 1")),
                """
                SHOW GLOBAL VARIABLES WHERE (variable_name = 'innodb_flush_log_at_trx_commit' AND value IN ('0', '2'))
                OR (variable_name = 'sync_binlog' AND value <> '1' AND @@log_bin)""");
    }

    private static String set(String assignment) {
        return "Change it in the server's configuration, and run: SET GLOBAL " + assignment + ";";
    }

    /** trx_started is in the server's system time zone, whatever the session's is. */
    @Override
    public List<Finding> transactions(Sql sql, Duration age) throws SQLException {
        try {
            return sql.list(InnoDbDiagnostics::transaction, """
                    SELECT * FROM (SELECT trx_mysql_thread_id AS id,
                      TIMESTAMPDIFF(SECOND, CONVERT_TZ(trx_started, 'SYSTEM', '+00:00'), UTC_TIMESTAMP()) AS age
                    FROM information_schema.innodb_trx) t WHERE age >= ? AND id <> CONNECTION_ID() ORDER BY age DESC""", age.toSeconds());
        } catch (SQLException e) {
            if (e.getErrorCode() == GLOBAL_ACCESS_DENIED) {
                return List.of(Finding.skipped("Open transactions are hidden.", "Grant this user PROCESS ON *.*."));
            }
            throw e;
        }
    }

    private static Finding transaction(ResultSet row) throws SQLException {
        long session = row.getLong("id");
        long age = row.getLong("age");
        return session == 0
                ? Finding.warning(
                        "A transaction without a session has been open for " + age + " s.",
                        "If XA RECOVER lists it, start the server that prepared it, so that XA recovery ends it.")
                : Diagnostics.longTransaction(Long.toString(session), age, "KILL " + session + ";");
    }
}
