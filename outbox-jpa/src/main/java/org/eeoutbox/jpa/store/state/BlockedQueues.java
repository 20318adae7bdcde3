package org.eeoutbox.jpa.store.state;

import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.internal.consumer.Sequences;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.BlockedAggregates.Block;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.jpa.store.RowReader;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.state.Transitions.Unblocked;
import org.eeoutbox.spi.ShardId;

/**
 * The events that wait behind a failed one of their aggregate, for one transaction that holds the shard's lock.
 *
 * <p>A short queue returns to outbox_event as a whole. A long one cannot return in parts, since new events would overtake
 * the rest. It is published from outbox_waiting instead: its first event becomes due as {@link Waiting#RESUMING} and blocks
 * the aggregate, and claims read the successors along with it. Between transactions that looks like an ordinary retry, so
 * any relay can continue.
 */
public final class BlockedQueues {

    /**
     * The maximum number of rows that one transaction returns to outbox_event, for all aggregates of the shard
     * together.
     */
    private static final int MAX_ROWS = 1_000;

    private static final long MAX_BYTES = 8L << 20;

    private record Entry(UUID id, long position, long sequence, long previousSequence, long bytes) {}

    private final Sql sql;
    private final Dialect dialect;
    private final ShardId shard;
    private int rowsLeft = MAX_ROWS;
    private long bytesLeft = MAX_BYTES;

    public BlockedQueues(Sql sql, Dialect dialect, ShardId shard) {
        this.sql = sql;
        this.dialect = dialect;
        this.shard = shard;
    }

    /**
     * Reads the events that wait behind the head of an aggregate's queue, in order, until the row or byte limit is
     * reached.
     */
    public List<Row> successors(Row head, int rows, long bytes) throws SQLException {
        long from = head.event().position();
        long to = from;
        long sum = 0;
        for (Entry entry : after(head.aggregate(), from, rows)) {
            if (sum < bytes) {
                to = entry.position();
                sum += entry.bytes();
            }
        }
        if (to == from) {
            return List.of();
        }
        Fragment range = range(head.aggregate(), from, to);
        String query = "SELECT " + EventColumns.ALL + ", " + ClaimReader.Source.DUE.extra() + " FROM outbox_waiting";
        return sql.list(
                new RowReader(dialect, shard), Fragment.of(query).where(range).append(" ORDER BY position"));
    }

    /** Lets an aggregate continue, unless another of its events has blocked it again. */
    Unblocked resume(BlockedAggregates.Key key, BlockedTable blocked) throws SQLException {
        Block block = blocked.find(key).orElse(null);
        List<Entry> queue = block != null && block.held() ? List.of() : after(key, 0, rowsLeft + 1);
        if (queue.isEmpty()) {
            return Unblocked.NONE;
        }
        boolean all = queue.size() <= rowsLeft;
        // Rows that are read but not moved also count towards the limit, or many long queues would make the transaction
        // slow.
        rowsLeft = Math.max(0, rowsLeft - queue.size());
        bytesLeft -= queue.stream().mapToLong(Entry::bytes).sum();
        if (all && bytesLeft >= 0) {
            returnToPending(
                    dialect.queuedRows(range(key, 0, queue.get(queue.size() - 1).position())));
        } else {
            Entry head = queue.get(0);
            long previous = block != null && block.isLeftOutBefore(head.sequence(), head.previousSequence())
                    ? block.previousSequence()
                    : head.previousSequence();
            String update = "UPDATE outbox_waiting SET reason = ?, available_at = CURRENT_TIMESTAMP,"
                    + " previous_sequence = ? WHERE id = ?";
            sql.update(update, Waiting.RESUMING, previous, head.id());
            blocked.replace(key, head.id(), new Block(true, head.sequence(), previous));
        }
        return new Unblocked(queue.size(), all);
    }

    /**
     * Moves events from outbox_waiting back to outbox_event. They keep their positions, so they precede the events that
     * were captured since.
     */
    private void returnToPending(Fragment range) throws SQLException {
        String insert = "INSERT INTO outbox_event (" + EventColumns.ALL + ") SELECT " + EventColumns.ALL;
        sql.update(Fragment.of(insert + " FROM outbox_waiting").where(range));
        dialect.deleteRange(sql, "outbox_waiting", "outbox_waiting_aggregate", range);
    }

    private List<Entry> after(BlockedAggregates.Key key, long position, int rows) throws SQLException {
        Fragment query = Fragment.of("SELECT id, position, sequence, previous_sequence, " + ClaimReader.BYTES
                        + " FROM outbox_waiting")
                .where(behind(key, position))
                .append(" ORDER BY position" + dialect.limitParameter(), rows);
        Sql.Mapper<Entry> mapper = row -> {
            long sequence = row.getLong("sequence");
            long previous = row.getLong("previous_sequence");
            if (row.wasNull()) {
                previous = Sequences.predecessor(sequence);
            }
            long bytes = row.getLong(5);
            return new Entry(sql.uuid(row, "id"), row.getLong("position"), sequence, previous, bytes);
        };
        return sql.list(mapper, query);
    }

    private Fragment range(BlockedAggregates.Key key, long after, long last) {
        return behind(key, after).and("position <= ?", last);
    }

    private Fragment behind(BlockedAggregates.Key key, long position) {
        return key.in(shard.channel()).and("reason = '" + Waiting.BLOCKED + "' AND position > ?", position);
    }
}
