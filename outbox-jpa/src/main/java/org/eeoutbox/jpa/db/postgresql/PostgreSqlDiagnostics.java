package org.eeoutbox.jpa.db.postgresql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.eeoutbox.jpa.dialect.Diagnostics;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.dialect.RolePrivilege;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Publisher;
import org.jspecify.annotations.NullMarked;

/** Checks a PostgreSQL server. */
@NullMarked
public final class PostgreSqlDiagnostics implements Diagnostics {

    private static final String MAINTAIN = "MAINTAIN";

    @Override
    public boolean supports(Dialect dialect) {
        return dialect instanceof PostgreSqlDialect;
    }

    @Override
    public boolean isGranted(Sql sql, String privilege, String relation) throws SQLException {
        if (privilege.equals(MAINTAIN)
                && (!knowsMaintain(sql) || sql.exists("SELECT 1 WHERE " + OutgrownTables.OWNS_DATABASE))) {
            return true;
        }
        return sql.exists("SELECT 1 WHERE has_" + kind(relation) + "_privilege('" + relation + "', ?)", privilege);
    }

    @Override
    public boolean isGranted(Sql sql, String privilege, String table, String column) throws SQLException {
        return sql.exists("SELECT 1 WHERE has_column_privilege('" + table + "', ?, ?)", column, privilege);
    }

    /** Roles belong to the whole server, so one that cannot read outbox_schema is another database's. */
    @Override
    public boolean roleLacks(Sql sql, String role, RolePrivilege privilege) throws SQLException {
        if (privilege.kind().equals(MAINTAIN) && !knowsMaintain(sql)) {
            return false;
        }
        String object = "(oid, '" + privilege.relation() + "', ";
        String test = privilege.column() == null
                ? "has_" + kind(privilege.relation()) + "_privilege" + object
                : "has_column_privilege" + object + "'" + privilege.column() + "', ";
        return sql.exists(
                "SELECT 1 FROM pg_roles WHERE rolname = ? AND has_table_privilege(oid, 'outbox_schema', 'SELECT')"
                        + " AND NOT " + test + "?)",
                role,
                privilege.kind());
    }

    /** Older servers reject the privilege's name, and roles.sql does not grant it there. */
    private static boolean knowsMaintain(Sql sql) throws SQLException {
        return sql.exists("SELECT 1 WHERE " + OutgrownTables.HAS_MAINTAIN);
    }

    @Override
    public List<Finding> statistics(Sql sql) throws SQLException {
        List<Finding> findings = new ArrayList<>(ContentSamples.findings(sql));
        if (!OutgrownTables.needOwner(sql)) {
            return findings;
        }
        findings.add(new Finding(
                Finding.Severity.ADVICE,
                "This user cannot analyze the outbox tables, which takes their owner before PostgreSQL 17. A new backlog"
                        + " slows down each event until autovacuum has analyzed them.",
                "Keep autovacuum on, and shorten the delay with autovacuum_naptime = '10s'. After an upgrade to"
                        + " PostgreSQL 17, run the output of 'outboxctl schema print --roles' again."));
        return findings;
    }

    private static String kind(String relation) {
        return relation.equals("outbox_position") ? "sequence" : "table";
    }

    @Override
    public long estimatedRows(Sql sql, Names names, String table) throws SQLException {
        return sql.first(
                        row -> row.getLong(1),
                        "SELECT GREATEST(reltuples, 0)::bigint FROM pg_class WHERE oid = to_regclass('" + table + "')")
                .orElse(0L);
    }

    /** Upgrades leave large partitions without the indexes, since building them there would block relays. */
    @Override
    public List<Finding> indexes(Sql sql, Dialect dialect, Names names) throws SQLException {
        boolean deferred = HistoryIndexes.areDeferred(sql);
        List<Finding> findings = new ArrayList<>(deferred ? List.of() : Diagnostics.super.indexes(sql, dialect, names));
        if (deferred && !dialect.exists(sql.connection(), names, "outbox_published_lookup")) {
            findings.add(Finding.warning(
                    "The index " + names.value("outbox_published_lookup")
                            + " is missing, so look-ups scan recent history.",
                    "Create it as shown by 'outboxctl schema print --from-version 3'."));
        }
        for (String key : HistoryIndexes.KEYS) {
            List<String> partitions = deferred
                    ? HistoryIndexes.overdue(sql, key, sql.now().minus(Duration.ofHours(1)))
                    : HistoryIndexes.lacking(sql, key);
            if (!partitions.isEmpty()) {
                findings.add(Finding.warning(
                        "Look-ups scan the history partitions that have no index on (" + key + ").",
                        partitions.stream()
                                .map(name -> "\nCREATE INDEX CONCURRENTLY ON " + name + " (" + key + ");")
                                .collect(Collectors.joining(
                                        "",
                                        (deferred
                                                        ? "A relay that owns a closed partition indexes it, one a minute."
                                                        : "Dated partitions expire by themselves.")
                                                + " Or run as their owner:",
                                        ""))));
            }
        }
        return findings;
    }

    @Override
    public List<Finding> durability(Sql sql) throws SQLException {
        List<Finding> findings = new ArrayList<>(
                sql.list(
                        row -> Diagnostics.notDurable(
                                row.getString("name") + " is off",
                                "Set " + row.getString("name") + " = on. The current value comes from: "
                                        + row.getString("source") + "."),
                        "SELECT name, source FROM pg_settings WHERE name IN ('fsync', 'synchronous_commit') AND setting = 'off'"));
        findings.addAll(sql.list(
                row -> Diagnostics.notDurable(
                        row.getString(1) + " is unlogged", "ALTER TABLE " + row.getString(1) + " SET LOGGED;"),
                """
                SELECT CAST(oid AS regclass) FROM pg_class WHERE relpersistence = 'u' AND oid IN (SELECT to_regclass(t)
                FROM unnest(ARRAY['outbox_event', 'outbox_waiting', 'outbox_quarantine', 'outbox_blocked',
                  'outbox_aggregate', 'outbox_inbox', 'outbox_inbox_sequence']) t)"""));
        return findings;
    }

    @Override
    public List<Finding> transactions(Sql sql, Duration age) throws SQLException {
        List<Finding> findings = new ArrayList<>(sql.list(
                row -> Diagnostics.longTransaction(
                        row.getInt("pid") + " (" + row.getString("usename") + ")",
                        row.getLong("age"),
                        "SELECT pg_terminate_backend(" + row.getInt("pid") + ");"),
                """
                SELECT pid, usename, floor(extract(epoch FROM now() - xact_start)) AS age FROM pg_stat_activity
                WHERE datname = current_database() AND backend_type = 'client backend' AND pid <> pg_backend_pid()
                AND extract(epoch FROM now() - xact_start) >= ? ORDER BY xact_start""",
                age.toSeconds()));
        findings.addAll(sql.list(
                row -> Finding.warning(
                        "The prepared transaction " + row.getString(1) + " is in doubt and keeps its locks.",
                        "Start the server that prepared it, so that XA recovery ends it. If its log is lost, use COMMIT"
                                + " PREPARED or ROLLBACK PREPARED to match the transaction's other resources."),
                """
                SELECT quote_literal(gid) FROM pg_prepared_xacts
                WHERE database = current_database() AND extract(epoch FROM now() - prepared) >= ?""",
                age.toSeconds()));
        findings.addAll(sql.list(
                row -> Finding.skipped(
                        "Other users' transactions are hidden.",
                        "GRANT pg_read_all_stats TO " + row.getString(1) + ";"),
                "SELECT quote_ident(current_user) WHERE NOT pg_has_role('pg_read_all_stats', 'USAGE')"));
        return findings;
    }

    @Override
    public List<Finding> timeouts(Sql sql) throws SQLException {
        return sql.list(
                row -> new Finding(
                        Finding.Severity.ADVICE,
                        "idle_in_transaction_session_timeout is off for this user. If a consumer's connection is silently"
                                + " lost, its transaction keeps the event's inbox key, and the event waits for hours.",
                        "Set it for the application's sessions, to more than the longest pause in its transactions:"
                                + " ALTER DATABASE " + row.getString(1)
                                + " SET idle_in_transaction_session_timeout = '5min';"),
                "SELECT quote_ident(current_database()) WHERE current_setting('idle_in_transaction_session_timeout') = '0'");
    }

    /** Any slot of the server can fill its disk, whichever database it belongs to. */
    @Override
    public List<Finding> slots(Sql sql) throws SQLException {
        List<Finding> findings = new ArrayList<>(sql.list(PostgreSqlDiagnostics::inactiveSlot, """
                SELECT slot_name, wal_status = 'lost' AS lost, pg_size_pretty(COALESCE(CASE WHEN pg_is_in_recovery()
                  THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - restart_lsn, 0)) AS retained
                FROM pg_replication_slots WHERE NOT active ORDER BY 1"""));
        if (sql.exists("SELECT 1 FROM outbox_channel WHERE " + Publisher.EXTERNAL.condition()
                + " AND NOT EXISTS (SELECT 1 FROM pg_replication_slots WHERE database = current_database())")) {
            findings.add(
                    Finding.error(
                            "An external reader should publish the events, but the database has no replication slot.",
                            "Publish the remaining events with the built-in relay, then create the slot again (docs/topics/debezium.md)."));
        }
        return findings;
    }

    @Override
    public List<Finding> replication(Sql sql) throws SQLException {
        List<Finding> findings = new ArrayList<>(new PositionSequence(sql).findings());
        findings.addAll(sql.list(PostgreSqlDiagnostics::publicationOfHistory, """
                SELECT * FROM (
                  SELECT quote_ident(p.pubname) AS name, CAST(h.oid AS regclass) AS history, p.pubviaroot,
                    h.relreplident = 'f' OR NOT p.pubdelete AS identified
                  FROM pg_publication p, pg_class h WHERE h.oid = to_regclass('outbox_published') AND EXISTS (
                    SELECT 1 FROM pg_publication_tables t JOIN pg_namespace n ON n.nspname = t.schemaname
                    JOIN pg_class c ON c.relnamespace = n.oid AND c.relname = t.tablename
                    WHERE t.pubname = p.pubname AND pg_partition_root(c.oid) = h.oid)) publications
                WHERE NOT (pubviaroot AND identified) ORDER BY name"""));
        return findings;
    }

    /** Only advice, because a publication's reader may be one that needs neither step, such as Debezium. */
    private static Finding publicationOfHistory(ResultSet row) throws SQLException {
        String name = row.getString("name");
        String history = row.getString("history");
        String cause = "the first deletion from it";
        String fix = "Before you subscribe to it (docs/operations/tables.md), run:";
        if (!row.getBoolean("identified")) {
            fix += " ALTER TABLE " + history + " REPLICA IDENTITY FULL;";
        }
        if (!row.getBoolean("pubviaroot")) {
            cause = "its next new partition";
            fix += " ALTER PUBLICATION " + name + " SET (publish_via_partition_root = true);";
        }
        return new Finding(
                Finding.Severity.ADVICE,
                "The publication " + name + " includes " + history + ", and " + cause + " would stop a subscription.",
                fix);
    }

    private static Finding inactiveSlot(ResultSet row) throws SQLException {
        String slot = "The replication slot '" + row.getString("slot_name") + "'";
        String drop = "SELECT pg_drop_replication_slot('" + row.getString("slot_name") + "');";
        return row.getBoolean("lost")
                ? Finding.error(
                        slot + " is lost: WAL that it needs was removed.",
                        "If an external reader used it, publish with the built-in relay first (docs/topics/debezium.md). Then: "
                                + drop)
                : Finding.warning(
                        slot + " has no reader and retains " + row.getString("retained") + " of WAL.",
                        "Start its reader. If that is gone for good: " + drop);
    }
}
