package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * Finds and analyzes the tables that have outgrown their statistics.
 *
 * <p>Most tables are nearly empty in health, and that is what autovacuum records. The planner then takes a sequential scan, or
 * any index that begins with the channel, and each session keeps that plan. When a backlog builds up, each event reads all of it
 * until the next ANALYZE, for which autovacuum takes about a minute.
 */
@NullMarked
final class OutgrownTables {

    /** The shard number of a poll's row that has such a table in place of a channel. */
    static final int SHARD = -2;

    private static final String PREFIX = "outbox_";

    /** The tables in which events are looked up. roles.sql grants MAINTAIN on the same ones. */
    private static final List<String> TABLES =
            List.of("event", "waiting", "blocked", "quarantine", "aggregate", "inbox_sequence", "audit");

    /** OFFSET makes it one probe of pg_class for each table, whatever that catalog's own statistics say. */
    private static final String CATALOG = TABLES.stream()
            .map(table -> "('" + table + "', to_regclass('" + PREFIX + table + "'))")
            .collect(Collectors.joining(
                    ", ",
                    " FROM (VALUES ",
                    ") t (name, id), LATERAL (SELECT oid, relowner, relpages, reltuples FROM pg_class"
                            + " WHERE oid = t.id OFFSET 0) r"));

    static final String HAS_MAINTAIN = "CAST(current_setting('server_version_num') AS integer) >= 170000";

    /** The database's owner may analyze any table. */
    static final String OWNS_DATABASE = "pg_has_role('pg_database_owner', 'USAGE')";

    private static final String MAY_ANALYZE = "(" + OWNS_DATABASE + " OR CASE WHEN " + HAS_MAINTAIN
            + " THEN has_table_privilege(oid, 'MAINTAIN') ELSE pg_has_role(relowner, 'USAGE') END)";

    /**
     * Sessions report their inserts and deletes up to a second late. So the count says nothing about outbox_event, through
     * which thousands of rows can pass in that time.
     */
    private static final String MORE_ROWS = "name <> 'event' AND pg_stat_get_live_tuples(oid) > 2 * reltuples + 200";

    /**
     * pg_relation_size waits for an exclusive lock, so it is used only for the tables that a poll reads anyway. For the
     * others, this is a lower bound, since a page has at most 291 rows.
     */
    private static final String PAGES = "CASE WHEN name IN ('event', 'waiting')"
            + " THEN pg_relation_size(oid) / CAST(current_setting('block_size') AS integer)"
            + " ELSE (pg_stat_get_live_tuples(oid) + pg_stat_get_dead_tuples(oid)) / 291 END";

    /** A sequential scan reads dead rows too. The planner no longer chooses one for a look-up once it knows of 32 pages. */
    private static final String MORE_PAGES = "relpages < 32 AND " + PAGES + " > 2 * relpages + 8";

    /**
     * Ends a poll's statement, so that an idle node sends no other. An analysis makes both conditions false until the table has
     * doubled. A session that may not analyze a table gets no row for it.
     */
    static final String IN_POLL = " UNION ALL SELECT name, " + SHARD + ", FALSE" + CATALOG + " WHERE (" + MORE_ROWS
            + " OR " + MORE_PAGES + ") AND " + MAY_ANALYZE;

    private OutgrownTables() {}

    /**
     * Analyzes a table that a poll has named, within the caller's transaction. Its lock conflicts with no read or write, only with
     * DDL and maintenance. It does not queue behind those, and keeps them waiting for five seconds at most.
     */
    static void analyze(Sql sql, String table) throws SQLException {
        // SKIP_LOCKED does not cover the table's indexes.
        sql.exists("SELECT set_config('statement_timeout', '5s', true), set_config('lock_timeout', '100ms', true),"
                + " set_config('synchronous_commit', 'off', true)");
        sql.update("ANALYZE (SKIP_LOCKED) " + PREFIX + table);
    }

    /** Whether the session may not analyze some table, on a server that has no privilege to grant for it. */
    static boolean needOwner(Sql sql) throws SQLException {
        return sql.exists("SELECT 1" + CATALOG + " WHERE NOT " + HAS_MAINTAIN + " AND NOT " + MAY_ANALYZE);
    }
}
