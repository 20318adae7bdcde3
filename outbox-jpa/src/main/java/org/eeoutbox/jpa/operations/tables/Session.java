package org.eeoutbox.jpa.operations.tables;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.presence.ConsumerDirectory;
import org.eeoutbox.jpa.store.presence.SubscriptionTable;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.jpa.store.state.Transitions;
import org.eeoutbox.operations.ConsumerPause;
import org.eeoutbox.spi.ShardId;

/** One transaction of an operator: its statements, locks and state transitions. */
public final class Session {

    /** The work of one transaction, which is repeated after a transient failure. */
    public interface Work<T> {
        T in(Session session) throws SQLException;
    }

    /** Well above the default {@code max-hold}. With a longer one, an action can time out, which changes nothing. */
    private static final int LOCK_TIMEOUT_SECONDS = 30;

    private final Sql sql;
    private final Operator operator;
    private final Dialect dialect;
    private final Map<ShardId, Transitions> shards = new HashMap<>();
    private final ActionLog log = new ActionLog();
    private final ConsumerDirectory consumers;

    Session(Sql sql, Operator operator) {
        this.sql = sql;
        this.consumers = new ConsumerDirectory(sql);
        this.operator = operator;
        this.dialect = operator.schema().dialect();
    }

    public Sql sql() {
        return sql;
    }

    public Dialect dialect() {
        return dialect;
    }

    /** The operator's name. */
    public String actor() {
        return operator.name();
    }

    /** What is logged if this transaction commits. */
    public ActionLog log() {
        return log;
    }

    public EventReader events() {
        return new EventReader(sql);
    }

    public Copies copies() {
        return new Copies(sql);
    }

    /** Whether the tables have tenants' events. */
    public boolean hasTenants() throws SQLException {
        return operator.withTenants() || TenantUse.isInSample(sql);
    }

    /** The caller holds the shard's lock. One instance per shard, because it limits the rows that a transaction moves. */
    public Transitions transitions(ShardId shard) {
        return shards.computeIfAbsent(shard, key -> new Transitions(sql, dialect, key));
    }

    /** Keeps relays and other operators away from a shard until the transaction ends. */
    public void lock(ShardId shard) throws SQLException {
        if (!lockIfServed(shard)) {
            throw new OutboxStoreException("The channel '" + shard.channel() + "' has no shard " + shard.shard()
                    + " in outbox_shard, so no relay has ever served it. Start one with this channel.");
        }
    }

    /** Like {@link #lock}, but returns {@code false} if no relay has registered the shard. */
    public boolean lockIfServed(ShardId shard) throws SQLException {
        return new Transitions(sql.withTimeout(LOCK_TIMEOUT_SECONDS), dialect, shard).lock();
    }

    /** Locks a scheduled event, which is in no shard yet; {@code false} if it has been released or cancelled. */
    public boolean lockScheduled(UUID id) throws SQLException {
        String row = "outbox_waiting WHERE id = ? AND shard = " + ScheduledEvents.SHARD;
        return dialect.lock(sql.withTimeout(LOCK_TIMEOUT_SECONDS), SqlRunner.IDLE_TIMEOUT, row, id);
    }

    /** Locks those of some events that are still scheduled. */
    public void lockScheduled(List<UUID> ids) throws SQLException {
        Fragment rows = Fragment.in("id", ids).and("shard = " + ScheduledEvents.SHARD);
        dialect.lockRows(sql.withTimeout(LOCK_TIMEOUT_SECONDS), "outbox_waiting", rows);
    }

    /** Keeps other operators away from a channel until the transaction ends. Relays wait only to release scheduled events. */
    public void lockAgainstOperators(String channel) throws SQLException {
        String row = "outbox_channel WHERE channel = ?";
        dialect.lock(sql.withTimeout(LOCK_TIMEOUT_SECONDS), SqlRunner.IDLE_TIMEOUT, row, channel);
    }

    /** When a due event will be sent, for a message. */
    public String soon(String channel) throws SQLException {
        ConsumerPause pause = stoppedChannels().get(channel);
        if (pause != null) {
            return "once the consumer '" + pause.consumer() + "' is resumed";
        }
        return sql.exists("SELECT 1 FROM outbox_channel WHERE channel = ? AND paused_since IS NOT NULL", channel)
                ? "once the channel '" + channel + "' is resumed"
                : "now";
    }

    /** A sentence that says which pause holds up a channel's events, if one does. */
    public Optional<String> pauseNote(String channel) throws SQLException {
        if (!isRelayPaused(channel) && !stoppedChannels().containsKey(channel)) {
            return Optional.empty();
        }
        String name = ParkingChannel.parse(channel).map(ParkingChannel::channel).orElse(channel);
        return Optional.of("The events of '" + name + "' are delivered only " + soon(channel) + ".");
    }

    /** The channels that no relay claims because a running consumer is paused. */
    public Map<String, ConsumerPause> stoppedChannels() throws SQLException {
        Map<String, ConsumerPause> stopped = new HashMap<>();
        for (SubscriptionTable.Row row : consumers.subscriptions()) {
            row.stoppedChannels()
                    .forEach(channel -> stopped.put(channel, row.pause().orElseThrow()));
        }
        return stopped;
    }

    public ConsumerDirectory consumers() {
        return consumers;
    }

    /** Whether nothing publishes the channel. A pause does not stop an external reader. */
    public boolean isRelayPaused(String channel) throws SQLException {
        return sql.exists(
                "SELECT 1 FROM outbox_channel WHERE channel = ? AND paused_since IS NOT NULL AND "
                        + Publisher.RELAY.condition(),
                channel);
    }

    /** Whether an external reader publishes the channel from the WAL. */
    public boolean isReadExternally(String channel) throws SQLException {
        return sql.exists(
                "SELECT 1 FROM outbox_channel WHERE channel = ? AND " + Publisher.EXTERNAL.condition(), channel);
    }

    public List<String> channels() throws SQLException {
        return sql.strings("SELECT channel FROM outbox_channel ORDER BY channel");
    }
}
