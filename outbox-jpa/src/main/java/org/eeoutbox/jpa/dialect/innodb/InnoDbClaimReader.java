package org.eeoutbox.jpa.dialect.innodb;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/** Reads claims on InnoDB. */
@NullMarked
final class InnoDbClaimReader extends ClaimReader {

    private static final String WAITING = " FROM outbox_waiting x FORCE INDEX (outbox_waiting_due) WHERE ";

    /** The number of a shard's index entries up to which skipping them is cheaper than another statement. */
    private static final int FEW_BLOCKED = 100;

    private static final int PROBES_PER_STATEMENT = 50;

    @Override
    public String eventsByIndex() {
        return "outbox_event FORCE INDEX (outbox_event_claim)";
    }

    /** With an order, MariaDB would sort the whole range. */
    @Override
    public String anyRow(Index index, String range) {
        return "(SELECT 1 FROM " + index.table() + " x FORCE INDEX (" + index.name() + ") WHERE " + range
                + " LIMIT 1) IS NOT NULL";
    }

    /**
     * A subquery cannot make a range of a time and of its outer row: it would read the whole shard, and filter that. So this
     * reads each shard's earliest time. Events without a time come first in the index, and where there are many, a second
     * statement asks with constants.
     */
    @Override
    public List<ShardId> pending(Sql sql, Set<String> channels) throws SQLException {
        String manyBlocked = "(SELECT 1" + WAITING + OF_SHARD + " AND x.available_at IS NULL LIMIT 1 OFFSET "
                + FEW_BLOCKED + ") IS NOT NULL";
        String query = "SELECT s.channel, s.shard, CASE WHEN " + anyRow(Index.EVENTS, OF_SHARD) + " THEN TRUE WHEN "
                + manyBlocked + " THEN NULL ELSE " + isFirstDue(OF_SHARD) + " END AS has_work"
                + " FROM outbox_channel c STRAIGHT_JOIN outbox_shard s ON s.channel = c.channel";
        String scheduled = " UNION ALL SELECT c.channel, " + SCHEDULED + ", "
                + isFirstDue("x.channel = c.channel AND x.shard = " + SCHEDULED) + " FROM outbox_channel c";
        Fragment active = Fragment.in("c.channel", channels).and(ACTIVE);
        List<ShardId> pending = new ArrayList<>();
        List<ShardId> unsure = new ArrayList<>();
        sql.forEach(
                row -> {
                    ShardId shard = new ShardId(row.getString(1), row.getInt(2));
                    if (row.getBoolean(3)) {
                        pending.add(shard);
                    } else if (row.wasNull()) {
                        unsure.add(shard);
                    }
                },
                Fragment.of(query).where(active).append(scheduled).where(active));
        for (List<ShardId> shards : Chunks.of(unsure, PROBES_PER_STATEMENT)) {
            pending.addAll(withDue(sql, shards));
        }
        return pending;
    }

    private static String isFirstDue(String shard) {
        return "COALESCE((SELECT x.available_at" + WAITING + shard + " AND x.available_at IS NOT NULL"
                + " ORDER BY x.channel, x.shard, x.available_at LIMIT 1) <= CURRENT_TIMESTAMP, FALSE)";
    }

    private static List<ShardId> withDue(Sql sql, List<ShardId> shards) throws SQLException {
        String probe = "(SELECT x.channel, x.shard" + WAITING
                + "x.channel = ? AND x.shard = ? AND x.available_at <= CURRENT_TIMESTAMP LIMIT 1)";
        List<Fragment> probes = shards.stream()
                .map(shard -> Fragment.of(probe, shard.channel(), shard.shard()))
                .toList();
        return sql.list(row -> new ShardId(row.getString(1), row.getInt(2)), Fragment.unionAll(probes));
    }

    /** Sums without the payloads, which would put the inner results on disk (500 events: 3 ms instead of 20). */
    @Override
    public String query(Source source) {
        return "SELECT " + EventColumns.OF_E + ", " + source.extra() + " FROM (SELECT id AS due, "
                + source.bytesBefore("bytes") + " FROM (SELECT id, " + source.order()
                + ", " + BYTES + " AS bytes FROM " + source.table() + source.firstRows()
                + ") f) b STRAIGHT_JOIN " + source.table()
                + " e ON e.id = b.due WHERE bytes_before IS NULL OR bytes_before < ? ORDER BY " + source.order();
    }

    /**
     * MariaDB copies its list of open transactions while that changes, so a snapshot can show an event and miss its
     * predecessor, which committed just before. A later snapshot has the predecessor. The claim therefore ends before the
     * first position that only a second read finds, and the next claim takes the rest.
     */
    @Override
    public <T extends Claimed> Page<T> events(
            Sql sql, Lock lock, int rows, long bytes, Fragment columns, Sql.Mapper<T> mapper) throws SQLException {
        Page<T> page = super.events(sql, lock, rows, bytes, columns, mapper);
        List<Long> read =
                page.rows().stream().map(row -> row.event().position()).toList();
        if (read.isEmpty()) {
            return page;
        }
        ShardId shard = lock.shard();
        String query = "SELECT position FROM outbox_event" + Source.EVENTS.firstRows();
        List<Long> again = sql.list(row -> row.getLong(1), query, shard.channel(), shard.shard(), 0, read.size());
        int differs = Arrays.mismatch(read.toArray(), again.toArray());
        return differs < 0 ? page : new Page<>(page.rows().subList(0, differs), true);
    }
}
