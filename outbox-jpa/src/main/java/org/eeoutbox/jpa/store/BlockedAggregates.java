package org.eeoutbox.jpa.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.spi.ShardId;

/**
 * The rows of outbox_blocked of one shard, as they were while the shard had one number; immutable. A relay keeps them between
 * claims, so that a claim costs the same however many aggregates are blocked.
 */
final class BlockedAggregates {

    static final BlockedAggregates NONE = new BlockedAggregates(0, Map.of());

    private static final String READ = "SELECT aggregatetype, aggregateid, held, sequence, previous_sequence"
            + " FROM outbox_blocked WHERE channel = ? AND shard = ?";

    private final long number;
    private final Map<Key, Block> blocks;

    /** An aggregate as the columns name it, which an unreadable event does not. */
    record Key(String type, String id) {

        static Key of(ResultSet row) throws SQLException {
            return new Key(row.getString("aggregatetype"), row.getString("aggregateid"));
        }
    }

    /** What an aggregate stands at, or has left out. */
    record Block(boolean held, long sequence, long previousSequence) {

        /** Whether it is an event that was left out, just before the one with this sequence. */
        boolean isLeftOutBefore(OptionalLong next) {
            return !held && next.equals(OptionalLong.of(sequence + 1));
        }
    }

    private BlockedAggregates(long number, Map<Key, Block> blocks) {
        this.number = number;
        this.blocks = blocks;
    }

    /** These rows, or those of the shard as it is now if it has changed since; its lock must be held. */
    BlockedAggregates at(long numberNow, Sql sql, ShardId shard) throws SQLException {
        if (numberNow == number) {
            return this;
        }
        return read(numberNow, sql, shard);
    }

    static BlockedAggregates read(long numberNow, Sql sql, ShardId shard) throws SQLException {
        Map<Key, Block> found = new HashMap<>();
        Sql.RowHandler collect =
                row -> found.put(Key.of(row), new Block(row.getBoolean(3), row.getLong(4), row.getLong(5)));
        sql.forEach(collect, READ, shard.channel(), shard.shard());
        return new BlockedAggregates(numberNow, found);
    }

    boolean holds(Key aggregate) {
        Block block = blocks.get(aggregate);
        return block != null && block.held();
    }

    /** What stands before the ordered events of an aggregate; {@code null} if nothing does. */
    Block of(Key aggregate) {
        return blocks.get(aggregate);
    }
}
