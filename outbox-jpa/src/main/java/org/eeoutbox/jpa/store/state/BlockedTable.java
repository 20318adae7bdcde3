package org.eeoutbox.jpa.store.state;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.BlockedAggregates.Block;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.spi.ShardId;

/** Blocks and unblocks the aggregates of a shard, and changes the shard's version so that relays notice. */
final class BlockedTable {

    private static final Fragment DELETE = Fragment.of("DELETE FROM outbox_blocked");

    /** The row of one aggregate. */
    record Entry(BlockedAggregates.Key key, UUID event, Block block) {}

    private final Sql sql;
    private final ShardId shard;
    private boolean announced;

    /** Creates an instance for one transaction, which must hold the shard's lock. */
    BlockedTable(Sql sql, ShardId shard) {
        this.sql = sql;
        this.shard = shard;
    }

    /**
     * Whether a different event blocks this row's aggregate. Another relay may have failed an earlier event since the
     * claim ended.
     */
    boolean isHeldByAnother(Row row) throws SQLException {
        return exists(
                rowOf(row.aggregate(), true).and("event_id <> ?", row.event().id()));
    }

    /**
     * Whether a later event of the row's aggregate has been skipped. If so, this event was already published, and a
     * database crash has undone its settlement.
     */
    boolean hasSkippedLater(Row row) throws SQLException {
        return exists(rowOf(row.aggregate(), false).and("sequence > ?", sequence(row)));
    }

    /**
     * Records a failed event as blocking its aggregate if {@code held} is true, and otherwise as skipped. A repeated
     * failure changes nothing.
     */
    void block(Row row, boolean held) throws SQLException {
        BlockedAggregates.Key key = row.aggregate();
        UUID id = row.event().id();
        if (exists(rowOf(key, held).and("event_id = ?", id))) {
            return;
        }
        replace(
                key,
                id,
                new Block(held, sequence(row), row.event().previousSequence().orElseThrow()));
    }

    void replace(BlockedAggregates.Key key, UUID id, Block block) throws SQLException {
        replaceAll(List.of(new Entry(key, id, block)));
    }

    /** Replaces the rows of different aggregates. */
    void replaceAll(List<Entry> entries) throws SQLException {
        if (entries.isEmpty()) {
            return;
        }
        Map<String, List<String>> idsByType =
                BlockedAggregates.Key.idsByType(entries.stream().map(Entry::key));
        for (Map.Entry<String, List<String>> ofType : idsByType.entrySet()) {
            sql.update(
                    DELETE.where(sql.syntax().blockedRows(sql, shard.channel(), ofType.getKey(), ofType.getValue())));
        }
        List<Fragment> rows = new ArrayList<>();
        for (Entry entry : entries) {
            rows.add(Fragment.of(
                    "(?, ?, ?, ?, ?, ?, ?, ?, CURRENT_TIMESTAMP)",
                    shard.channel(),
                    entry.key().type(),
                    entry.key().id(),
                    shard.shard(),
                    entry.event(),
                    entry.block().sequence(),
                    entry.block().previousSequence(),
                    entry.block().held()));
        }
        String insert = "INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence,"
                + " previous_sequence, held, since) VALUES ";
        change(Fragment.of(insert).append(Fragment.join(", ", rows)));
    }

    Optional<Block> find(BlockedAggregates.Key key) throws SQLException {
        return sql.first(
                Block::of,
                Fragment.of("SELECT held, sequence, previous_sequence FROM outbox_blocked")
                        .where(rowOf(key)));
    }

    /**
     * Marks the event that blocks an aggregate as skipped. The row in outbox_blocked stays until the next event has
     * been published with the corrected previous sequence.
     */
    void markSkipped(BlockedAggregates.Key key) throws SQLException {
        String update =
                "UPDATE outbox_blocked SET held = " + sql.syntax().literal(false) + ", since = CURRENT_TIMESTAMP";
        change(Fragment.of(update).where(rowOf(key)));
    }

    /** Unblocks the aggregate if this event was blocking it, and returns whether it was. */
    boolean unblock(Row row) throws SQLException {
        return change(DELETE.where(rowOf(row.aggregate()))
                .and("event_id = ?", row.event().id()));
    }

    /** The addition keeps the planner from reading the whole shard by its index. */
    boolean remove(BlockedAggregates.Key key) throws SQLException {
        return change(DELETE.where(rowOf(key)).and("shard + 0 = ?", shard.shard()));
    }

    void forgetSkippedBefore(Row row) throws SQLException {
        change(DELETE.where(rowOf(row.aggregate(), false)).and("sequence < ?", sequence(row)));
    }

    private Fragment rowOf(BlockedAggregates.Key key) throws SQLException {
        return sql.syntax().blockedRows(sql, shard.channel(), key.type(), List.of(key.id()));
    }

    private Fragment rowOf(BlockedAggregates.Key key, boolean held) throws SQLException {
        return rowOf(key).and("held = " + sql.syntax().literal(held));
    }

    private static long sequence(Row row) {
        return row.event().sequence().orElseThrow();
    }

    private boolean exists(Fragment condition) throws SQLException {
        return sql.exists(Fragment.of("SELECT 1 FROM outbox_blocked").where(condition));
    }

    private boolean change(Fragment statement) throws SQLException {
        boolean changed = sql.update(statement) > 0;
        if (changed) {
            announce();
        }
        return changed;
    }

    /**
     * Changes the shard's version, once per transaction, so that relays reload its blocked aggregates. The version is
     * random, because after a crash or failover a counter would repeat a value that a relay has cached.
     */
    void announce() throws SQLException {
        if (!announced) {
            announced = true;
            String update = "UPDATE outbox_shard SET blocked = ? WHERE channel = ? AND shard = ?";
            sql.update(update, ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE), shard.channel(), shard.shard());
        }
    }

    /** Reads the shard's version, which changes with its blocked aggregates. Does not need the shard's lock. */
    long version() throws SQLException {
        String query = "SELECT blocked FROM outbox_shard WHERE channel = ? AND shard = ?";
        return sql.first(row -> row.getLong(1), query, shard.channel(), shard.shard())
                .orElse(0L);
    }
}
