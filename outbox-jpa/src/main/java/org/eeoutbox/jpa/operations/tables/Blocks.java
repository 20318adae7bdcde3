package org.eeoutbox.jpa.operations.tables;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventDetails.Block;
import org.eeoutbox.spi.ShardId;

/** Reads what blocks an aggregate. Whoever changes a block holds the lock of its shard. */
public final class Blocks {

    /** A relay moves events behind their block only as it claims them, so after a pause or in a backlog many are still pending. */
    private static final String PENDING = "(SELECT COUNT(*) FROM outbox_event e WHERE e.channel = b.channel"
            + " AND e.shard = b.shard AND e.aggregatetype = b.aggregatetype AND e.aggregateid = b.aggregateid"
            + " AND e.sequence IS NOT NULL AND e.id <> b.event_id)";

    private static final String SELECT =
            "SELECT held, event_id, sequence, previous_sequence, since, " + PENDING + " AS pending,"
                    + " (SELECT COUNT(*) FROM outbox_waiting w WHERE w.channel = b.channel AND w.aggregatetype = b.aggregatetype"
                    + " AND w.aggregateid = b.aggregateid AND w.reason = '" + Waiting.BLOCKED
                    + "') AS successors FROM outbox_blocked b";

    private Blocks() {}

    /** The aggregate's block, or its last skipped event. */
    public static Optional<Block> of(Sql sql, AggregateKey aggregate) throws SQLException {
        return sql.first(
                row -> new Block(
                        row.getBoolean("held"),
                        sql.uuid(row, "event_id"),
                        row.getLong("sequence"),
                        row.getLong("previous_sequence"),
                        requireNonNull(sql.instant(row, "since")),
                        row.getLong("successors") + (row.getBoolean("held") ? row.getLong("pending") : 0)),
                select(SELECT, aggregate));
    }

    /** How many of the events behind an aggregate's block are still pending. This reads all pending events of its shard. */
    public static int pendingBehind(Sql sql, AggregateKey aggregate) throws SQLException {
        return sql.first(row -> row.getInt(1), select("SELECT " + PENDING + " FROM outbox_blocked b", aggregate))
                .orElse(0);
    }

    /** The event that blocks an aggregate. Unlike {@link #of}, this does not count the successors. */
    public static Optional<UUID> blocker(Sql sql, AggregateKey aggregate) throws SQLException {
        return sql.first(
                row -> sql.uuid(row, "event_id"),
                select("SELECT event_id FROM outbox_blocked", aggregate)
                        .and("held = " + sql.syntax().literal(true)));
    }

    /** The events that block some aggregates of one channel, whose shard is locked. Takes one statement for each aggregate type. */
    public static Set<UUID> blockers(Sql sql, String channel, List<AggregateKey> aggregates) throws SQLException {
        Map<String, List<String>> idsByType = BlockedAggregates.Key.idsByType(
                aggregates.stream().map(each -> new BlockedAggregates.Key(each.type(), each.id())));
        Set<UUID> blockers = new HashSet<>();
        for (Map.Entry<String, List<String>> ofType : idsByType.entrySet()) {
            blockers.addAll(sql.list(
                    row -> sql.uuid(row, "event_id"),
                    Fragment.of("SELECT event_id FROM outbox_blocked")
                            .where(sql.syntax().blockedRows(sql, channel, ofType.getKey(), ofType.getValue()))
                            .and("held = " + sql.syntax().literal(true))));
        }
        return blockers;
    }

    /** Locks the shard of an aggregate that has a block or a skipped event, and returns that shard. */
    public static Optional<ShardId> lock(Session session, AggregateKey aggregate) throws SQLException {
        Optional<ShardId> shard = session.sql()
                .first(
                        row -> new ShardId(aggregate.channel(), row.getInt("shard")),
                        select("SELECT shard FROM outbox_blocked", aggregate));
        if (shard.isPresent()) {
            session.lock(shard.get());
        }
        return shard;
    }

    private static Fragment select(String select, AggregateKey aggregate) {
        return Fragment.of(select).where(AggregateClause.of(aggregate.channel(), aggregate.type(), aggregate.id()));
    }
}
