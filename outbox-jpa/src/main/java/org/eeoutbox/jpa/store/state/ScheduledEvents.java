package org.eeoutbox.jpa.store.state;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.RelayDialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.LocalTransaction;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.store.ShardHash;
import org.eeoutbox.jpa.store.ShardNumbers;
import org.eeoutbox.jpa.store.Waiting;

/**
 * Releases scheduled events when they are due.
 *
 * <p>A scheduled event waits in outbox_waiting under a shard number that no relay of any release claims. Its release moves it
 * to its aggregate's shard as a delayed event, in a transaction of its own that commits durably before anything is sent. A
 * cancellation deletes the row only while it is scheduled. Both need the row's lock, so exactly one of them succeeds.
 *
 * <p>Releases of one channel take turns under the lock on its row, so that they commit in the order of the due times. A poll
 * releases one batch. If more are due, the channel's claims release them as they need them, so that no poll takes long.
 * Thread-safe.
 *
 * <p>A due event is released even while the broker is unavailable, but not while its channel is paused or a transaction
 * that cancels it is open. Later events can overtake one whose cancellation is rolled back, or whose node dies during a
 * slow call.
 */
public final class ScheduledEvents {

    /** The special shard number of scheduled events that have not been released, and so can still be cancelled. */
    public static final int SHARD = ClaimReader.SCHEDULED;

    /** The maximum number of scheduled events that one transaction releases. */
    public static final int BATCH = 1_000;

    private static final String DUE = "shard = " + SHARD + " AND available_at <= CURRENT_TIMESTAMP";

    /**
     * The maximum number of channels for which a poll releases a batch of scheduled events. Claims release those of the
     * other channels.
     */
    private static final int CHANNELS_PER_POLL = 10;

    /**
     * The maximum number of batches that are released before a claim. At the default settings, they fill the next
     * claims of all shards.
     */
    private static final int BATCHES_PER_CLAIM = 4;

    private static final String ACTIVE_CHANNEL = "outbox_channel WHERE channel = ? AND paused_since IS NULL";

    /**
     * The channels that still have due events to release. The value is true if the channel's next claim should release
     * some.
     */
    private final Map<String, Boolean> behind = new ConcurrentHashMap<>();

    /** Returns the given channels that have due scheduled events and are not paused. */
    public static List<String> dueChannels(Sql sql, RelayDialect dialect, Collection<String> channels)
            throws SQLException {
        return sql.strings(Fragment.of("SELECT c.channel FROM outbox_channel c")
                .where(Fragment.in("c.channel", channels))
                .and("c.paused_since IS NULL")
                .and(dialect.newClaimReader().hasDueScheduled()));
    }

    /**
     * Releases one batch of scheduled events for each of a few channels, during a poll. Returns the remaining channels,
     * whose events are left for claims to release. The connection must not be in a transaction.
     */
    public List<String> releaseFirst(Sql sql, RelayDialect dialect, List<String> due) throws SQLException {
        // The channels are shuffled, so that one which always has due events cannot starve the others.
        List<String> channels = new ArrayList<>(due);
        Collections.shuffle(channels);
        int own = Math.min(channels.size(), CHANNELS_PER_POLL);
        for (String channel : channels.subList(0, own)) {
            LocalTransaction transaction = new LocalTransaction(sql);
            try {
                transaction.begin(SqlRunner.IDLE_TIMEOUT);
                int released = releaseBatch(sql, dialect, channel);
                transaction.end(true);
                if (released == BATCH) {
                    behind.putIfAbsent(channel, false);
                }
            } catch (SQLException | RuntimeException | Error e) {
                transaction.abandon(e);
                throw e;
            }
        }
        List<String> left = channels.subList(own, channels.size());
        left.forEach(channel -> behind.put(channel, true));
        return left;
    }

    /** Whether a channel is known to have due events that are not released yet. */
    public boolean isBehind(String channel) {
        return behind.containsKey(channel);
    }

    /**
     * Records that a claim had room for more due events, so that the channel's next claim releases scheduled events
     * first.
     */
    public void runShort(String channel) {
        behind.replace(channel, true);
    }

    /**
     * Releases a few batches of scheduled events before a claim, if the channel needs them. Waits for a concurrent
     * release, since the claims would otherwise spin.
     *
     * @param transaction runs and commits one batch
     */
    public void releaseNext(ToIntFunction<Sql.Work<Integer>> transaction, RelayDialect dialect, String channel) {
        if (!behind.replace(channel, true, false)) {
            return;
        }
        for (int batch = 0; batch < BATCHES_PER_CLAIM; batch++) {
            int released =
                    transaction.applyAsInt(sql -> dialect.lock(sql, SqlRunner.IDLE_TIMEOUT, ACTIVE_CHANNEL, channel)
                            ? releaseBatch(sql, dialect, channel)
                            : 0);
            if (released < BATCH) {
                behind.remove(channel);
                return;
            }
        }
    }

    /**
     * Releases a channel's first due events, except those that an open transaction is cancelling. Returns their number,
     * which is 0 while another transaction is releasing the channel's events.
     */
    public static int releaseBatch(Sql sql, RelayDialect dialect, String channel) throws SQLException {
        dialect.prepareSettlement(sql, SqlRunner.IDLE_TIMEOUT);
        if (!sql.exists(sql.syntax().selectSkipLocked(ACTIVE_CHANNEL), channel)) {
            return 0;
        }
        dialect.makeDurable(sql);
        int shards = ShardNumbers.of(sql, channel, 1);
        Map<Integer, List<UUID>> byShard = new TreeMap<>();
        String due = "outbox_waiting WHERE channel = ? AND " + DUE + " ORDER BY channel, shard, available_at, position";
        sql.forEach(
                row -> byShard.computeIfAbsent(
                                ShardHash.of(row.getString("aggregatetype"), row.getString("aggregateid"), shards),
                                shard -> new ArrayList<>())
                        .add(sql.uuid(row, "id")),
                sql.syntax().selectSkipLocked("id, aggregatetype, aggregateid", due, BATCH),
                channel);
        int released = 0;
        for (Map.Entry<Integer, List<UUID>> shard : byShard.entrySet()) {
            String update =
                    "UPDATE outbox_waiting SET shard = " + shard.getKey() + ", reason = '" + Waiting.DELAYED + "'";
            released += sql.update(Fragment.of(update).where(Fragment.in("id", shard.getValue())));
        }
        return released;
    }
}
