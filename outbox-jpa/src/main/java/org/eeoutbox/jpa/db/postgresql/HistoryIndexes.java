package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.dialect.RetentionDialect.Runner;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * The look-up indexes of the history's partitions. While a partition receives rows it has only a BRIN
 * index, which costs a settlement almost nothing. It gets its B-trees once it has closed, when they can be built in one pass
 * without blocking relays. The default partition never closes, so it has them all the time.
 *
 * <p>Each retention run summarizes the new rows, so a look-up reads the last minute's rows and those blocks of the open partition
 * that may hold the key. Summarizing reads each new row once. After a bulk import into the history, {@code seq_tup_read} therefore
 * rises by about the number of imported rows within a minute. Later runs do not read them again, until the B-trees are built.
 */
record HistoryIndexes(Runner transactions) {

    static final List<String> KEYS = List.of("id", "aggregateid text_pattern_ops, position");

    /** A settlement that began before the end of a partition has committed by then. */
    static final Duration CLOSED_AFTER = Duration.ofMinutes(2);

    private static final System.Logger LOG = Log.named("org.eeoutbox.retention");

    /** No privilege, a lock timeout, and a partition that has been dropped. {@code doctor} reports what stays missing. */
    private static final Set<String> SKIPPED = Set.of("42501", "55P03", "42P01");

    private static final String DEFERRED = "SELECT 1 FROM outbox_schema WHERE version = 4";

    static final String PARTITIONS = " FROM pg_inherits p JOIN pg_class c ON c.oid = p.inhrelid"
            + " WHERE p.inhparent = to_regclass('outbox_published')";

    /** NULL for the default partition. The name does not tell, because a DBA may have created the partition. */
    private static final String END =
            "CAST(substring(pg_get_expr(c.relpartbound, c.oid) FROM 'TO [(]''(.*)''[)]') AS timestamp with time zone)";

    static final String OWN = " AND pg_has_role(c.relowner, 'USAGE')";

    private static final String OWN_WITH_ROWS = OWN + " AND pg_relation_size(c.oid) > 0";

    /** The migration leaves out the partitions of other owners. The size is the one up to which it builds this index. */
    private static final String LACKS_BRIN =
            "pg_relation_size(c.oid) < 32000000 AND NOT EXISTS (SELECT 1 FROM pg_index i"
                    + " JOIN pg_class x ON x.oid = i.indexrelid JOIN pg_am a ON a.oid = x.relam"
                    + " WHERE i.indrelid = c.oid AND a.amname = 'brin')";

    /** The read timeout is meant for queries, but a connection that is silently lost must not block retention forever. */
    private static final Duration LONGEST_BUILD = Duration.ofHours(1);

    /** Parameter: one of the keys. */
    private static final String LACKS = "NOT EXISTS (SELECT 1 FROM pg_index i JOIN pg_class x ON x.oid = i.indexrelid"
            + " JOIN pg_am a ON a.oid = x.relam WHERE i.indrelid = c.oid AND i.indisvalid AND a.amname = 'btree'"
            + " AND pg_get_indexdef(i.indexrelid, 1, true) = split_part(?, ' ', 1))";

    static boolean areDeferred(Sql sql) throws SQLException {
        return sql.exists(DEFERRED);
    }

    /** The partitions without a B-tree on a key, apart from those that are empty or were open at the given time. */
    static List<String> overdue(Sql sql, String key, Instant time) throws SQLException {
        return sql.strings(
                "SELECT CAST(c.oid AS regclass)" + PARTITIONS + " AND " + LACKS + " AND COALESCE(" + END
                        + " <= ? AND pg_relation_size(c.oid) > 0, TRUE) ORDER BY 1",
                key,
                time);
    }

    /** All partitions without a B-tree on a key. */
    static List<String> lacking(Sql sql, String key) throws SQLException {
        return sql.strings("SELECT CAST(c.oid AS regclass)" + PARTITIONS + " AND " + LACKS + " ORDER BY 1", key);
    }

    /** Builds each B-tree for the newest closed partition that lacks it, and adds the open one's new rows to its BRIN index. Also applies {@link ContentSamples}, so that an idle relay needs no statement for that. */
    void update(Instant now) throws SQLException {
        Instant closedBefore = now.minus(CLOSED_AFTER);
        if (transactions.read(sql -> hasWork(sql, closedBefore))) {
            attempt(ContentSamples::excludeInOwnPartitions);
            attempt(sql -> addBrin(sql, closedBefore));
            attempt(sql -> summarize(sql, closedBefore));
            for (String key : KEYS) {
                attempt(sql -> build(sql, key, closedBefore));
            }
        }
    }

    /** One statement, which is all that an idle relay needs. */
    private static boolean hasWork(Sql sql, Instant closedBefore) throws SQLException {
        return sql.exists(
                "SELECT 1" + PARTITIONS + OWN + " AND EXISTS (" + DEFERRED + ") AND CASE WHEN "
                        + ContentSamples.IS_SAMPLED + " THEN TRUE WHEN " + END
                        + " > ? THEN pg_relation_size(c.oid) > 0 OR " + LACKS_BRIN + " ELSE " + END
                        + " IS NOT NULL AND pg_relation_size(c.oid) > 0 AND (" + LACKS + " OR " + LACKS + ") END",
                closedBefore,
                KEYS.get(0),
                KEYS.get(1));
    }

    /** Settlements into a partition wait for this, so it neither waits long nor keeps its locks if this node freezes. */
    private static void addBrin(Sql sql, Instant closedBefore) throws SQLException {
        List<String> statements = sql.strings(
                "SELECT 'CREATE INDEX ON ' || CAST(c.oid AS regclass)"
                        + " || substring(pg_get_indexdef(to_regclass('outbox_published_lookup')) FROM ' USING brin .*')"
                        + PARTITIONS + OWN + " AND to_regclass('outbox_published_lookup') IS NOT NULL AND " + END
                        + " > ? AND " + LACKS_BRIN + " ORDER BY " + END + " DESC",
                closedBefore);
        for (String statement : statements) {
            sql.execute("SET LOCAL lock_timeout = 100; SET LOCAL idle_in_transaction_session_timeout = 2000");
            Sql.verbatim(sql.connection()).execute(statement);
        }
    }

    /** A look-up reads all pages that have no summary yet. Vacuum writes summaries too, so this does not wait for it. */
    private static void summarize(Sql sql, Instant closedBefore) throws SQLException {
        sql.execute("SET LOCAL lock_timeout = 100");
        sql.exists(
                "SELECT brin_summarize_new_values(i.indexrelid) FROM pg_index i JOIN pg_class x ON x.oid = i.indexrelid"
                        + " JOIN pg_am a ON a.oid = x.relam WHERE a.amname = 'brin'"
                        + " AND i.indrelid IN (SELECT c.oid" + PARTITIONS + OWN_WITH_ROWS + " AND " + END + " > ?)",
                closedBefore);
    }

    private static void build(Sql sql, String key, Instant closedBefore) throws SQLException {
        List<String> newest = sql.strings(
                "SELECT CAST(c.oid AS regclass)" + PARTITIONS + OWN_WITH_ROWS + " AND " + LACKS + " AND " + END
                        + " <= ? ORDER BY " + END + " DESC LIMIT 1",
                key,
                closedBefore);
        for (String partition : newest) {
            // A timeout that is meant for the application's queries would cancel the build at every run.
            sql.execute("SET LOCAL statement_timeout = 0");
            Sql.verbatim(sql.connection()).execute("CREATE INDEX ON " + partition + " (" + key + ")");
        }
    }

    private void attempt(Step step) throws SQLException {
        try {
            transactions.alone(sql -> sql.allowing(LONGEST_BUILD, slow -> {
                step.run(slow);
                return true;
            }));
        } catch (SQLException e) {
            if (!SKIPPED.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
            LOG.log(System.Logger.Level.DEBUG, "A history index will be updated later.", e);
        }
    }

    private interface Step {
        void run(Sql sql) throws SQLException;
    }
}
