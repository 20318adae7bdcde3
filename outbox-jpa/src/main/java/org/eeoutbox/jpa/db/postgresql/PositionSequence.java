package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;

/**
 * Keeps outbox_position ahead of the stored events. Logical replication copies rows but no sequences, so after a move new events
 * would overtake the stored ones.
 *
 * <p>{@code setval} cannot compare and set atomically, and locking out the writers would wait for every open or in-doubt
 * transaction. So one statement tests that the sequence is still behind, and sets it {@link #MARGIN} above the highest position.
 * Writers would have to insert that many events between the test and the call to be set back. Nodes take turns under a lock.
 */
final class PositionSequence {
    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    /** The history counts because replays are ordered by position. It comes last, since scanning it takes longest. */
    private static final List<String> TABLES =
            List.of("outbox_event", "outbox_waiting", "outbox_quarantine", "outbox_published");

    /** No index leads with the position. So each table's first rows are sampled, and the last pages of its newest partitions. */
    private static final int SAMPLE_ROWS = 10_000;

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String LAST_PAGES = """
            (SELECT (SELECT max(position) FROM %1$s WHERE ctid >= CAST('(' || greatest(pages - 100, 0) || ',0)' AS tid)
                AND ctid < CAST('(' || pages || ',0)' AS tid)) AS position
              FROM (SELECT part, pg_relation_size(part) / CAST(current_setting('block_size') AS integer) AS pages
                FROM (SELECT to_regclass('%1$s') AS part UNION SELECT relid FROM pg_partition_tree('%1$s')) parts
                WHERE pg_relation_size(part) > 0 ORDER BY CAST(part AS text) DESC LIMIT 3) newest) sample""";

    private static final long MARGIN = 1_000_000;
    private static final Duration LONGEST_SCAN = Duration.ofMinutes(10);

    private final Sql sql;

    PositionSequence(Sql sql) {
        this.sql = sql;
    }

    /** Advances the sequence if it is behind, or logs how to. Needs a transaction, which a failed check leaves usable. */
    void restore() throws SQLException {
        Savepoint before = sql.connection().setSavepoint();
        try {
            sql.execute("SET LOCAL lock_timeout = '2s'");
            if (isReadable() && isBehind()) {
                advance();
            }
        } catch (SQLException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-128 Cannot compare " + name() + " with all stored events" + SqlErrors.describe(e)
                            + " If the database has just been moved, run 'outboxctl doctor' as the owner of the schema.");
        }
        // This releases the locks and the timeout. A rollback does not undo setval.
        sql.connection().rollback(before);
    }

    List<Finding> findings() throws SQLException {
        if (!isReadable()) {
            return List.of(Finding.skipped(
                    "This user cannot compare " + name() + " with the stored events.",
                    "After a move by logical replication, run 'outboxctl doctor' as the owner of the schema."));
        }
        return isBehind() ? List.of(Finding.error(problem(), fix())) : List.of();
    }

    private void advance() throws SQLException {
        if (!sql.exists("SELECT 1 WHERE has_sequence_privilege('outbox_position', 'UPDATE')")) {
            LOG.log(System.Logger.Level.ERROR, "OUTBOX-127 " + problem() + " This user may not advance it. " + fix());
            return;
        }
        sql.execute("SELECT pg_advisory_xact_lock(hashtext('outbox position'))");
        for (String table : TABLES) {
            sql.execute(advancePast(highestIn(table)));
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "OUTBOX-126 Advanced the sequence " + name() + ", which was behind the stored events, as after a move"
                        + " by logical replication. Events that were fired since the move may overtake earlier ones.");
    }

    private boolean isReadable() throws SQLException {
        StringBuilder query = new StringBuilder("SELECT 1 WHERE has_sequence_privilege('outbox_position', 'SELECT')");
        for (String table : TABLES) {
            query.append(" AND has_table_privilege('").append(table).append("', 'SELECT')");
        }
        return sql.exists(query.toString());
    }

    /** Reads the sequence after the rows, so that an event which is fired meanwhile does not seem to be ahead of it. */
    private boolean isBehind() throws SQLException {
        for (String table : TABLES) {
            long sampled = Math.max(
                    highest(sql, "(SELECT position FROM " + table + " LIMIT " + SAMPLE_ROWS + ") sample"),
                    highest(sql, LAST_PAGES.formatted(table)));
            if (sampled > 0 && sql.exists("SELECT 1" + ifBehind(sampled))) {
                return true;
            }
        }
        return false;
    }

    private long highestIn(String table) throws SQLException {
        return sql.withTimeout((int) LONGEST_SCAN.toSeconds()).allowing(LONGEST_SCAN, slow -> highest(slow, table));
    }

    private static long highest(Sql sql, String rows) throws SQLException {
        return sql.first(row -> row.getLong(1), "SELECT max(position) FROM " + rows)
                .orElseThrow();
    }

    private static String advancePast(long position) {
        return "SELECT setval('outbox_position', " + (position + MARGIN) + ")" + ifBehind(position);
    }

    /** After {@code RESTART WITH}, last_value has not been used yet, and pg_sequence_last_value would return null. */
    private static String ifBehind(long position) {
        return " FROM outbox_position WHERE last_value + CAST(is_called AS integer) <= " + position;
    }

    private String problem() {
        return "The sequence " + name() + " is behind the stored events, as after a move by logical replication, so new"
                + " events overtake them.";
    }

    private String fix() throws SQLException {
        long highest = 0;
        for (String table : TABLES) {
            highest = Math.max(highest, highestIn(table));
        }
        return "Run as the owner of the schema: " + sql.translation().apply(advancePast(highest)) + ";";
    }

    private String name() {
        return sql.translation().apply("outbox_position");
    }
}
