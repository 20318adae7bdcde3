package org.eeoutbox.jpa.store.state;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.BlockedAggregates.Block;
import org.eeoutbox.spi.ShardId;

/** Erases some aggregates' unpublished events from one shard, whose lock the transaction holds. */
public final class UnpublishedEvents {

    public static final List<String> TABLES = List.of("outbox_quarantine", "outbox_waiting", "outbox_event");

    private static final UUID NO_EVENT = new UUID(0, 0);

    /** The deleted rows per table, and whether another step is needed. */
    public record Step(Map<String, Integer> rows, boolean more) {}

    private final Sql sql;
    private final Dialect dialect;
    private final AggregateGroup group;
    private final Fragment where;
    private final BlockedTable blocked;

    public UnpublishedEvents(Sql sql, Dialect dialect, AggregateGroup group, int shard) {
        this.sql = sql;
        this.dialect = dialect;
        this.group = group;
        this.where = group.condition().and("shard = ?", shard);
        this.blocked = new BlockedTable(sql, new ShardId(group.channel(), shard));
    }

    /**
     * Deletes up to {@code limit} events per table. Until the last step, each aggregate is blocked by an event that does not
     * exist, so that no relay publishes the rest, even if the erasure is interrupted.
     */
    public Step erase(int limit) throws SQLException {
        dialect.prepareSettlement(sql, SqlRunner.IDLE_TIMEOUT);
        Map<String, Integer> rows = new HashMap<>();
        Map<String, UUID> heads = heads();
        List<UUID> blocking =
                heads.values().stream().filter(id -> !id.equals(NO_EVENT)).toList();
        // A blocking event is deleted first, since it is retried even while its aggregate is blocked.
        rows.put("outbox_waiting", delete("outbox_waiting", blocking));
        rows.put("outbox_blocked", blocking.size());
        boolean more = false;
        for (String table : TABLES) {
            List<UUID> ids = ids("SELECT id FROM " + table, " ORDER BY position" + dialect.limit(limit));
            rows.merge(table, delete(table, ids), Integer::sum);
            more |= ids.size() == limit;
        }
        if (more) {
            block(heads);
        } else {
            unblock(heads.keySet());
        }
        return new Step(rows, more);
    }

    /** The event in each row of outbox_blocked in this shard, by aggregate id. */
    private Map<String, UUID> heads() throws SQLException {
        Map<String, UUID> heads = new HashMap<>();
        Fragment query =
                Fragment.of("SELECT aggregateid, event_id FROM outbox_blocked").where(where);
        sql.forEach(row -> heads.put(row.getString(1), dialect.uuid(row, 2)), query);
        return heads;
    }

    private void block(Map<String, UUID> heads) throws SQLException {
        for (String id : group.ids()) {
            BlockedAggregates.Key key = new BlockedAggregates.Key(group.type(), id);
            UUID head = heads.get(id);
            // A block in another shard must not be replaced. This shard then has only replayed and unordered events of
            // the aggregate.
            if (head == null ? blocked.find(key).isEmpty() : !head.equals(NO_EVENT)) {
                blocked.replace(key, NO_EVENT, new Block(true, 0, 0));
            }
        }
    }

    private int unblock(Set<String> ids) throws SQLException {
        for (String id : ids) {
            blocked.remove(new BlockedAggregates.Key(group.type(), id));
        }
        return ids.size();
    }

    private List<UUID> ids(String select, String suffix) throws SQLException {
        return sql.list(
                row -> dialect.uuid(row, 1), Fragment.of(select).where(where).append(suffix));
    }

    private int delete(String table, List<UUID> ids) throws SQLException {
        return ids.isEmpty() ? 0 : dialect.delete(sql, table, Fragment.in("id", ids));
    }

    /**
     * Deletes the aggregates' rows in outbox_blocked, which a skip has left, unless any of them has unpublished
     * events.
     */
    public Step eraseUnusedBlocks() throws SQLException {
        for (String table : TABLES) {
            if (!ids("SELECT id FROM " + table, dialect.limit(1)).isEmpty()) {
                return new Step(Map.of(), false);
            }
        }
        return new Step(Map.of("outbox_blocked", unblock(heads().keySet())), false);
    }
}
