package org.eeoutbox.jpa.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.spi.ShardId;

/**
 * Finds the rows of outbox_blocked of one shard, while the shard has one version; immutable. A relay keeps a few rows between
 * claims. If there are more, it looks up the aggregates of each claim, so that neither its memory nor the cost of a claim
 * grows with their number.
 */
public final class BlockedAggregates {

    public static final BlockedAggregates NONE = new BlockedAggregates(0, Map.of(), true);

    /** For a single look-up. */
    public static final BlockedAggregates UNREAD = new BlockedAggregates(0, Map.of(), false);

    static final int MAX_KEPT = 200;

    private static final int KEYS_PER_QUERY = 500;

    private static final String READ =
            "SELECT aggregatetype, aggregateid, held, sequence, previous_sequence, shard FROM outbox_blocked";

    private final long number;
    private final Map<Key, Block> blocks;
    private final boolean complete;

    /** An aggregate as the columns name it, which an unreadable event does not. */
    public record Key(String type, String id) {

        public static Key of(ResultSet row) throws SQLException {
            return new Key(row.getString("aggregatetype"), row.getString("aggregateid"));
        }

        /** Groups the ids of distinct aggregates by their type. */
        public static Map<String, List<String>> idsByType(Stream<Key> aggregates) {
            return aggregates
                    .distinct()
                    .collect(Collectors.groupingBy(Key::type, Collectors.mapping(Key::id, Collectors.toList())));
        }

        /** The condition for its rows in a channel. */
        public Fragment in(String channel) {
            return AggregateClause.of(channel, type, id);
        }
    }

    /** What an aggregate stands at, or has left out. */
    public record Block(boolean held, long sequence, long previousSequence) {

        public static Block of(ResultSet row) throws SQLException {
            return new Block(row.getBoolean("held"), row.getLong("sequence"), row.getLong("previous_sequence"));
        }

        /** Whether it is an event that was left out, just before this one. The events between them may have been discarded. */
        public boolean isLeftOutBefore(long next, long predecessorOfNext) {
            return !held && (next == sequence + 1 || predecessorOfNext == sequence);
        }
    }

    private BlockedAggregates(long number, Map<Key, Block> blocks, boolean complete) {
        this.number = number;
        this.blocks = blocks;
        this.complete = complete;
    }

    /** These rows, or those of the shard as it is now if it has changed since; its lock must be held. */
    public BlockedAggregates at(long numberNow, Sql sql, ShardId shard) throws SQLException {
        if (numberNow == number) {
            return this;
        }
        Map<Key, Block> found = new HashMap<>();
        String query = READ + " WHERE channel = ? AND shard = ?" + sql.syntax().limit(MAX_KEPT + 1);
        sql.forEach(row -> found.put(Key.of(row), Block.of(row)), query, shard.channel(), shard.shard());
        boolean few = found.size() <= MAX_KEPT;
        return new BlockedAggregates(numberNow, few ? found : Map.of(), few);
    }

    /** Tells pending events what stands before them. */
    public List<Row> applyTo(Sql sql, ShardId shard, List<Row> rows) throws SQLException {
        if (complete && blocks.isEmpty()) {
            return rows;
        }
        Map<Key, Block> found =
                among(sql, shard, rows.stream().filter(Row::isOrdered).map(Row::aggregate));
        return rows.stream()
                .map(row -> row.isOrdered() && found.containsKey(row.aggregate())
                        ? row.behind(found.get(row.aggregate()))
                        : row)
                .toList();
    }

    /** The blocks of these aggregates, and perhaps of others. */
    public Map<Key, Block> among(Sql sql, ShardId shard, Stream<Key> aggregates) throws SQLException {
        if (complete) {
            return blocks;
        }
        Map<Key, Block> found = new HashMap<>();
        // The shard is compared here, so that the planner can only choose the primary key.
        Sql.RowHandler collect = row -> {
            if (row.getInt("shard") == shard.shard()) {
                found.put(Key.of(row), Block.of(row));
            }
        };
        for (Map.Entry<String, List<String>> ofType : Key.idsByType(aggregates).entrySet()) {
            for (List<String> ids : Chunks.of(ofType.getValue(), KEYS_PER_QUERY)) {
                Fragment rows = sql.syntax().blockedRows(sql, shard.channel(), ofType.getKey(), ids);
                sql.forEach(collect, Fragment.of(READ).where(rows));
            }
        }
        return found;
    }

    /** Forgets the skipped events of a channel that no relay is working on. */
    static void clearSkipped(Sql sql, String channel) throws SQLException {
        sql.update(
                "DELETE FROM outbox_blocked WHERE channel = ? AND held = "
                        + sql.syntax().literal(false),
                channel);
    }
}
