package org.eeoutbox.jpa.store.state;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.BlockedAggregates.Block;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.spi.ShardId;

/** Erases one aggregate's unpublished events from one shard, whose lock the transaction holds. */
public final class UnpublishedEvents {

    public static final List<String> TABLES = List.of("outbox_quarantine", "outbox_waiting", "outbox_event");

    private static final UUID NO_EVENT = new UUID(0, 0);

    /** The deleted rows per table, and whether another step is needed. */
    public record Step(Map<String, Integer> rows, boolean more) {}

    private final Sql sql;
    private final Dialect dialect;
    private final BlockedAggregates.Key key;
    private final Fragment where;
    private final BlockedTable blocked;

    public UnpublishedEvents(Sql sql, Dialect dialect, AggregateKey aggregate, int shard) {
        this.sql = sql;
        this.dialect = dialect;
        this.key = new BlockedAggregates.Key(aggregate.type(), aggregate.id());
        this.where = Fragment.of("channel = ? AND shard = ?", aggregate.channel(), shard)
                .and(AggregateClause.of(key.type(), key.id()));
        this.blocked = new BlockedTable(sql, new ShardId(aggregate.channel(), shard));
    }

    /**
     * Deletes up to {@code limit} events per table. Until the last step, the aggregate is blocked by an event that does not
     * exist, so that no relay publishes the rest, even if the erasure is interrupted.
     */
    public Step erase(int limit) throws SQLException {
        dialect.prepareSettlement(sql, SqlRunner.IDLE_TIMEOUT);
        Map<String, Integer> rows = new HashMap<>();
        List<UUID> head = ids("SELECT event_id FROM outbox_blocked", "");
        // The blocking event is deleted first, since it is retried even while its aggregate is blocked.
        rows.put("outbox_waiting", delete("outbox_waiting", head));
        rows.put("outbox_blocked", head.isEmpty() || head.contains(NO_EVENT) ? 0 : 1);
        boolean more = false;
        for (String table : TABLES) {
            List<UUID> ids = ids("SELECT id FROM " + table, " ORDER BY position" + dialect.limit(limit));
            rows.merge(table, delete(table, ids), Integer::sum);
            more |= ids.size() == limit;
        }
        if (!more) {
            blocked.remove(key);
        } else if (!head.contains(NO_EVENT)
                && (!head.isEmpty() || blocked.find(key).isEmpty())) {
            // A block in another shard must not be replaced. This shard then has only replayed and unordered events of
            // the aggregate.
            blocked.replace(key, NO_EVENT, new Block(true, 0, 0));
        }
        return new Step(rows, more);
    }

    private List<UUID> ids(String select, String suffix) throws SQLException {
        return sql.list(
                row -> dialect.uuid(row, 1), Fragment.of(select).where(where).append(suffix));
    }

    private int delete(String table, List<UUID> ids) throws SQLException {
        return ids.isEmpty() ? 0 : dialect.delete(sql, table, Fragment.in("id", ids));
    }

    /**
     * Deletes the aggregate's row in outbox_blocked, which a skip has left, unless the aggregate has unpublished
     * events.
     */
    public Step eraseUnusedBlock() throws SQLException {
        for (String table : TABLES) {
            if (!ids("SELECT id FROM " + table, dialect.limit(1)).isEmpty()) {
                return new Step(Map.of(), false);
            }
        }
        return new Step(Map.of("outbox_blocked", blocked.remove(key) ? 1 : 0), false);
    }
}
