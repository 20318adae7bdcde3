package org.eeoutbox.jpa.operations;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventDetails.Block;
import org.eeoutbox.spi.ShardId;

/** What stands in the way of aggregates. Whoever changes it holds the lock on the shard. */
final class Blocks {

    private static final String AGGREGATE = " WHERE channel = ? AND aggregatetype = ? AND aggregateid = ?";

    private static final String READ = "SELECT held, event_id, sequence, previous_sequence, since,"
            + " (SELECT COUNT(*) FROM outbox_waiting w WHERE w.channel = b.channel"
            + " AND w.aggregatetype = b.aggregatetype AND w.aggregateid = b.aggregateid AND w.reason = '"
            + Waiting.BLOCKED + "')"
            + " FROM outbox_blocked b" + AGGREGATE;

    private Blocks() {}

    static Optional<Block> of(Sql sql, AggregateKey aggregate) throws SQLException {
        return sql.first(row -> block(sql, row), READ, aggregate.channel(), aggregate.type(), aggregate.id());
    }

    private static Block block(Sql sql, ResultSet row) throws SQLException {
        return new Block(
                row.getBoolean(1),
                sql.syntax().uuid(row, 2),
                row.getLong(3),
                row.getLong(4),
                sql.instant(row, 5),
                row.getLong(6));
    }

    static boolean isHeldAt(Sql sql, AggregateKey aggregate, UUID eventId) throws SQLException {
        return heldAt(sql, aggregate).equals(Optional.of(eventId));
    }

    /** The event that blocks an aggregate. Unlike {@link #of}, it does not count the successors. */
    static Optional<UUID> heldAt(Sql sql, AggregateKey aggregate) throws SQLException {
        String query = "SELECT event_id FROM outbox_blocked" + AGGREGATE + " AND held = "
                + sql.syntax().literal(true);
        return sql.first(
                row -> sql.syntax().uuid(row, 1), query, aggregate.channel(), aggregate.type(), aggregate.id());
    }

    /** Locks the shard of an aggregate that has a row here, and returns the event that blocks it. */
    static Optional<UUID> lock(Session session, AggregateKey aggregate) throws SQLException {
        Optional<ShardId> shard = shard(session.sql(), aggregate);
        if (shard.isEmpty()) {
            return Optional.empty();
        }
        session.lock(shard.get());
        return heldAt(session.sql(), aggregate);
    }

    static Optional<ShardId> shard(Sql sql, AggregateKey aggregate) throws SQLException {
        return sql.first(
                row -> new ShardId(aggregate.channel(), row.getInt(1)),
                "SELECT shard FROM outbox_blocked" + AGGREGATE,
                aggregate.channel(),
                aggregate.type(),
                aggregate.id());
    }
}
