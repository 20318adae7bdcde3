package org.eeoutbox.jpa.dialect.innodb;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/** Reads claims on InnoDB. */
@NullMarked
final class InnoDbClaimReader extends ClaimReader {

    @Override
    public String eventsByIndex() {
        return "outbox_event FORCE INDEX (outbox_event_claim)";
    }

    /** Sums without the payloads, which would put the inner results on disk (500 events: 3 ms instead of 20). */
    @Override
    public String query(Source source) {
        return "SELECT " + EventColumns.OF_E + ", " + source.extra() + " FROM (SELECT id AS due, "
                + source.bytesBefore("bytes") + " FROM (SELECT id, " + source.order()
                + ", OCTET_LENGTH(payload) AS bytes FROM " + source.table() + source.firstRows()
                + ") f) b STRAIGHT_JOIN " + source.table()
                + " e ON e.id = b.due WHERE bytes_before IS NULL OR bytes_before < ? ORDER BY " + source.order();
    }

    /**
     * MariaDB copies its list of open transactions while that changes, so a snapshot can show an event and miss its
     * predecessor, which committed just before. A later snapshot has the predecessor. The claim therefore ends before the
     * first position that only a second read finds, and the next claim takes the rest.
     */
    @Override
    public <T extends Claimed> Page<T> events(Sql sql, Lock lock, int rows, long bytes, Sql.Mapper<T> mapper)
            throws SQLException {
        Page<T> page = super.events(sql, lock, rows, bytes, mapper);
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
