package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps payloads, headers and errors out of pg_stats, where they would outlast erasure and retention. v11.sql does that for the
 * tables that exist, but a new partition does not inherit the setting.
 */
@NullMarked
final class ContentSamples {

    /** A condition for a partition {@code c} of the history that ANALYZE would sample. */
    static final String IS_SAMPLED = "EXISTS (SELECT 1 FROM pg_attribute WHERE attrelid = c.oid"
            + " AND attname IN ('payload', 'headers') AND attstattarget IS DISTINCT FROM 0)";

    private static final String WITH_SAMPLES = """
            SELECT DISTINCT CAST(CAST(c.oid AS regclass) AS text) FROM pg_class c
            JOIN pg_namespace n ON n.oid = c.relnamespace
            JOIN pg_stats s ON s.schemaname = n.nspname AND s.tablename = c.relname
            WHERE COALESCE(pg_partition_root(c.oid), c.oid) IN (to_regclass('outbox_event'), to_regclass('outbox_waiting'),
              to_regclass('outbox_quarantine'), to_regclass('outbox_published'), to_regclass('outbox_audit'))
            AND (s.attname IN ('payload', 'headers', 'error', 'stack_trace', 'detail')
              OR s.attname = 'reason' AND c.oid = to_regclass('outbox_audit'))
            ORDER BY 1""";

    private ContentSamples() {}

    /** The statement that excludes a partition's content. Its lock conflicts with no read or write. */
    static String exclusion(String partition) {
        return "ALTER TABLE " + partition + " ALTER payload SET STATISTICS 0, ALTER headers SET STATISTICS 0";
    }

    /** Excludes the content of this user's partitions that were created without {@link #exclusion}, as by a DBA. */
    static void excludeInOwnPartitions(Sql sql) throws SQLException {
        sql.execute("SET LOCAL lock_timeout = 100; SET LOCAL idle_in_transaction_session_timeout = 2000");
        String partitions = HistoryIndexes.PARTITIONS + HistoryIndexes.OWN + " AND " + IS_SAMPLED;
        for (String partition : sql.strings("SELECT CAST(c.oid AS regclass)" + partitions)) {
            Sql.verbatim(sql.connection()).execute(exclusion(partition));
        }
    }

    /** Reports the samples that the migration could not clear, or that were taken since. */
    static List<Finding> findings(Sql sql) throws SQLException {
        List<String> tables = sql.strings(WITH_SAMPLES);
        if (tables.isEmpty()) {
            return List.of();
        }
        return List.of(Finding.warning(
                "pg_stats has samples of payloads, headers or errors, which neither erasure nor retention removes,"
                        + " from: " + String.join(", ", tables) + ".",
                "Run the output of 'outboxctl schema print --from-version 10' as the schema's owner. If it warns of"
                        + " another user's view or partition, or of a materialized view, run it as a superuser."));
    }
}
