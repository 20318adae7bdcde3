package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.jpa.store.state.Transitions;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/** One transaction of an operator: its statements, locks and state transitions. */
@NullMarked
record Session(Sql sql, Dialect dialect, Map<ShardId, Transitions> shards) {

    /** Longer than a relay may hold a shard. */
    private static final int LOCK_TIMEOUT_SECONDS = 30;

    Session(Sql sql, Dialect dialect) {
        this(sql, dialect, new HashMap<>());
    }

    /** The caller holds the shard's lock. One instance per shard, because it limits the rows that a transaction moves. */
    Transitions transitions(ShardId shard) {
        return shards.computeIfAbsent(shard, key -> new Transitions(sql, dialect, key));
    }

    /** Keeps relays and other operators away from a shard until the transaction ends. */
    void lock(ShardId shard) throws SQLException {
        if (!lockIfServed(shard)) {
            throw new OutboxStoreException("The channel '" + shard.channel() + "' has no shard " + shard.shard()
                    + " in outbox_shard, so no relay has ever served it. Start one with this channel.");
        }
    }

    /** Like {@link #lock}, but returns {@code false} if no relay has registered the shard. */
    boolean lockIfServed(ShardId shard) throws SQLException {
        return new Transitions(sql.withTimeout(LOCK_TIMEOUT_SECONDS), dialect, shard).lock();
    }

    /** Locks a scheduled event, which is in no shard yet; {@code false} if it has been released or cancelled. */
    boolean lockScheduled(UUID id) throws SQLException {
        String row = "outbox_waiting WHERE id = ? AND shard = " + ScheduledEvents.SHARD;
        return dialect.lock(sql.withTimeout(LOCK_TIMEOUT_SECONDS), Transitions.IDLE_TIMEOUT, row, id);
    }

    /** Keeps other operators away from a channel until the transaction ends. Relays wait only to release scheduled events. */
    void lockAgainstOperators(String channel) throws SQLException {
        String row = "outbox_channel WHERE channel = ?";
        dialect.lock(sql.withTimeout(LOCK_TIMEOUT_SECONDS), Transitions.IDLE_TIMEOUT, row, channel);
    }

    /** When a due event will be sent, for a message. */
    String soon(String channel) throws SQLException {
        return sql.exists("SELECT 1 FROM outbox_channel WHERE channel = ? AND paused_since IS NOT NULL", channel)
                ? "once the channel '" + channel + "' is resumed"
                : "now";
    }

    /** Whether nothing publishes the channel. A pause does not stop an external reader. */
    boolean isRelayPaused(String channel) throws SQLException {
        return sql.exists(
                "SELECT 1 FROM outbox_channel WHERE channel = ? AND paused_since IS NOT NULL AND "
                        + Publisher.RELAY.condition(),
                channel);
    }

    List<String> channels() throws SQLException {
        return sql.strings("SELECT channel FROM outbox_channel ORDER BY channel");
    }
}
