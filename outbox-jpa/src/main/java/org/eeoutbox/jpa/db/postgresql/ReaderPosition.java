package org.eeoutbox.jpa.db.postgresql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.retention.ReaderSettings;
import org.jspecify.annotations.Nullable;

/**
 * How far the log is written and how far a reader has confirmed it, as one statement has seen it.
 *
 * @param confirmed what commits before this byte of the log has been read; negative if there is no usable slot
 * @param kept from where on the server keeps the log for the slot; not before the slot was made
 * @param decoded grows with every transaction that the slot has given, from zero when it was made; a reset of its
 *     statistics adds the time of that
 * @param published stands for the table's entry in the publication: another text is another entry; null if there is none
 * @param ended the oldest transaction that may not have ended; every older one has, in the part of the log that is written
 * @param written the end of the log
 * @param highest no event that is visible has a higher position
 * @param server stands for the time in which the server has lost nothing of its log: transactions that a crash or a
 *     fail-over has undone give their numbers to others
 */
record ReaderPosition(
        long confirmed,
        long kept,
        long decoded,
        @Nullable String published,
        String ended,
        long written,
        long highest,
        String server) {

    /** The snapshot comes first, then the end of the log: a commit is logged before others see what it has changed. */
    private static final String SQL = """
            SELECT CASE WHEN s.wal_status <> 'lost' THEN CAST(s.confirmed_flush_lsn - '0/0' AS bigint) END AS confirmed,
                   CAST(s.restart_lsn - '0/0' AS bigint) AS kept,
                   t.total_txns + COALESCE(CAST(EXTRACT(epoch FROM t.stats_reset) * 1000000 AS bigint), 0) AS decoded,
                   (SELECT concat_ws(' ', p.oid, p.xmin, r.oid, n.oid) FROM pg_class c JOIN pg_publication p ON p.pubname = ?
                      LEFT JOIN pg_publication_rel r ON r.prpubid = p.oid AND r.prrelid = c.oid AND r.prqual IS NULL
                       AND r.prattrs IS NULL
                      LEFT JOIN pg_publication_namespace n ON n.pnpubid = p.oid AND n.pnnspid = c.relnamespace
                     WHERE c.oid = to_regclass('outbox_event') AND p.pubinsert
                       AND (p.puballtables OR r.oid IS NOT NULL OR n.oid IS NOT NULL)) AS published,
                   CAST(pg_snapshot_xmin(pg_current_snapshot()) AS text) AS ended,
                   CAST(pg_current_wal_insert_lsn() - '0/0' AS bigint) AS written,
                   (SELECT last_value FROM outbox_position) AS highest,
                   concat(pg_postmaster_start_time(), ' ', w.stats_reset) AS server
              FROM pg_stat_wal w
              LEFT JOIN pg_replication_slots s ON s.slot_name = ? AND s.database = current_database()
              LEFT JOIN pg_stat_replication_slots t ON t.slot_name = s.slot_name""";

    static ReaderPosition look(Sql sql, ReaderSettings reader) throws SQLException {
        return sql.first(ReaderPosition::of, SQL, reader.publication(), reader.slot())
                .orElseThrow();
    }

    private static ReaderPosition of(ResultSet row) throws SQLException {
        long confirmed = row.getLong("confirmed");
        return new ReaderPosition(
                row.wasNull() ? -1 : confirmed,
                row.getLong("kept"),
                row.getLong("decoded"),
                row.getString("published"),
                row.getString("ended"),
                row.getLong("written"),
                row.getLong("highest"),
                row.getString("server"));
    }

    /** Why the reader may have missed events that were committed since an earlier look; empty if it has not. */
    Optional<String> gapSince(@Nullable ReaderPosition earlier) {
        if (confirmed < 0) {
            return Optional.of("the slot is missing or invalidated");
        }
        if (published == null) {
            return Optional.of("the publication is missing or omits inserts or columns of the event table");
        }
        if (earlier == null) {
            return Optional.empty();
        }
        if (!published.equals(earlier.published)) {
            return Optional.of("the publication was recreated or altered");
        }
        // One that is made later keeps nothing older, and has given less.
        return kept >= earlier.written && decoded < earlier.decoded
                ? Optional.of("the slot was recreated")
                : Optional.empty();
    }

    /** Whether all that was visible at an earlier look has been read. */
    boolean hasPassed(ReaderPosition earlier) {
        return confirmed >= earlier.written && server.equals(earlier.server);
    }
}
