package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.BlockedAggregates.Block;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/** The only writer of outbox_blocked, and of the shard's version by which relays notice a change in it. */
@NullMarked
final class BlockedTable {

    private static final String AGGREGATE = " WHERE channel = ? AND aggregatetype = ? AND aggregateid = ?";

    private final Sql sql;
    private final ShardId shard;
    private boolean announced;

    /** For one transaction that holds the shard's lock. */
    BlockedTable(Sql sql, ShardId shard) {
        this.sql = sql;
        this.shard = shard;
    }

    /** Forgets the skipped events of a channel that no relay is working on. */
    static void clearSkipped(Sql sql, String channel) throws SQLException {
        sql.update("DELETE FROM outbox_blocked WHERE channel = ?" + andHeld(sql, false), channel);
    }

    /** Since the claim ended, another relay may have blocked the aggregate at an earlier event. */
    boolean isHeldByAnother(Row row) throws SQLException {
        return exists(
                row.aggregate(),
                andHeld(sql, true) + " AND event_id <> ?",
                row.event().id());
    }

    /** If so, this event was published before, and a database crash has undone its settlement. */
    boolean hasSkippedLater(Row row) throws SQLException {
        return exists(row.aggregate(), andHeld(sql, false) + " AND sequence > ?", sequence(row));
    }

    /** Records a failed event as holding its aggregate, or as skipped. A repeated failure changes nothing. */
    void block(Row row, boolean held) throws SQLException {
        BlockedAggregates.Key key = row.aggregate();
        UUID id = row.event().id();
        if (exists(key, andHeld(sql, held) + " AND event_id = ?", id)) {
            return;
        }
        replace(
                key,
                id,
                new Block(held, sequence(row), row.event().previousSequence().orElseThrow()));
    }

    void replace(BlockedAggregates.Key key, UUID id, Block block) throws SQLException {
        sql.update("DELETE FROM outbox_blocked" + AGGREGATE, shard.channel(), key.type(), key.id());
        String insert = "INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence,"
                + " previous_sequence, held, since) VALUES (?, ?, ?, ?, ?, ?, ?, ?, CURRENT_TIMESTAMP)";
        change(
                insert,
                shard.channel(),
                key.type(),
                key.id(),
                shard.shard(),
                id,
                block.sequence(),
                block.previousSequence(),
                block.held());
    }

    Optional<Block> find(BlockedAggregates.Key key) throws SQLException {
        String query = "SELECT held, sequence, previous_sequence FROM outbox_blocked" + AGGREGATE;
        Sql.Mapper<Block> mapper = row -> new Block(row.getBoolean(1), row.getLong(2), row.getLong(3));
        return sql.first(mapper, query, shard.channel(), key.type(), key.id());
    }

    /** The row stays until the next event has told its consumers which sequence came before. */
    void markSkipped(BlockedAggregates.Key key) throws SQLException {
        String update = "UPDATE outbox_blocked SET held = " + sql.syntax().literal(false)
                + ", since = CURRENT_TIMESTAMP" + AGGREGATE;
        change(update, shard.channel(), key.type(), key.id());
    }

    /** Returns whether this event was blocking its aggregate. */
    boolean unblock(Row row) throws SQLException {
        return delete(row.aggregate(), " AND event_id = ?", row.event().id());
    }

    boolean remove(BlockedAggregates.Key key) throws SQLException {
        return delete(key, " AND shard = ?", shard.shard());
    }

    void forgetSkippedBefore(Row row) throws SQLException {
        delete(row.aggregate(), andHeld(sql, false) + " AND sequence < ?", sequence(row));
    }

    private static String andHeld(Sql sql, boolean held) {
        return " AND held = " + sql.syntax().literal(held);
    }

    private static long sequence(Row row) {
        return row.event().sequence().orElseThrow();
    }

    private boolean exists(BlockedAggregates.Key key, String and, Object value) throws SQLException {
        return sql.exists(
                "SELECT 1 FROM outbox_blocked" + AGGREGATE + and, shard.channel(), key.type(), key.id(), value);
    }

    private boolean delete(BlockedAggregates.Key key, String and, Object value) throws SQLException {
        return change("DELETE FROM outbox_blocked" + AGGREGATE + and, shard.channel(), key.type(), key.id(), value);
    }

    private boolean change(String statement, Object... parameters) throws SQLException {
        boolean changed = sql.update(statement, parameters) > 0;
        if (changed) {
            announce();
        }
        return changed;
    }

    /** The version is random: after a crash or failover, a counter would repeat a value that a relay has cached. */
    void announce() throws SQLException {
        if (!announced) {
            announced = true;
            String update = "UPDATE outbox_shard SET blocked = ? WHERE channel = ? AND shard = ?";
            sql.update(update, ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE), shard.channel(), shard.shard());
        }
    }

    /** Needs no lock. */
    long version() throws SQLException {
        String query = "SELECT blocked FROM outbox_shard WHERE channel = ? AND shard = ?";
        return sql.first(row -> row.getLong(1), query, shard.channel(), shard.shard())
                .orElse(0L);
    }
}
