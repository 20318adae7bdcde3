package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.RelayDialect;
import org.eeoutbox.jpa.jdbc.LocalTransaction;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Where;
import org.jspecify.annotations.NullMarked;

/**
 * Releases scheduled events when they are due.
 *
 * <p>A scheduled event waits in outbox_waiting under a shard number that no relay of any release claims. Its release moves it
 * to its aggregate's shard as a delayed event, in a transaction of its own that commits durably before anything is sent. A
 * cancellation deletes the row only while it is scheduled. Both need the row's lock, so exactly one of them succeeds.
 */
@NullMarked
public final class ScheduledEvents {

    /** The shard of events that can still be cancelled. */
    public static final int SHARD = ClaimReader.SCHEDULED;

    /** The most events that one transaction releases. */
    public static final int BATCH = 1_000;

    private static final String DUE = "shard = " + SHARD + " AND available_at <= CURRENT_TIMESTAMP";

    /** A poll goes on after this many batches of a channel, and leaves the rest to the next one. */
    private static final int MAX_BATCHES = 20;

    private ScheduledEvents() {}

    /** Those of the channels that have events to release. */
    public static List<String> dueChannels(Sql sql, Collection<String> channels) throws SQLException {
        List<String> due = new ArrayList<>();
        for (String channel : channels) {
            due.addAll(sql.strings(ClaimReader.dueScheduled(sql, ""), channel, channel));
        }
        return due;
    }

    /** Releases the due events of channels, in transactions on a connection that is in none. */
    static void release(Sql sql, RelayDialect dialect, Collection<String> channels) throws SQLException {
        for (String channel : channels) {
            int released = BATCH;
            for (int batch = 0; batch < MAX_BATCHES && released == BATCH; batch++) {
                LocalTransaction transaction = new LocalTransaction(sql);
                try {
                    transaction.begin(Transitions.IDLE_TIMEOUT);
                    released = releaseBatch(sql, dialect, channel);
                    transaction.end(true);
                } catch (SQLException | RuntimeException | Error e) {
                    transaction.abandon(e);
                    throw e;
                }
            }
        }
    }

    /** Releases a channel's first due events, except those that an open transaction is cancelling. Returns their number. */
    public static int releaseBatch(Sql sql, RelayDialect dialect, String channel) throws SQLException {
        dialect.prepareSettlement(sql, Transitions.IDLE_TIMEOUT);
        dialect.makeDurable(sql);
        int shards = ShardNumbers.of(sql, channel, 1);
        Map<Integer, List<UUID>> byShard = new TreeMap<>();
        String due = "outbox_waiting WHERE channel = ? AND " + DUE + " ORDER BY channel, shard, available_at, position";
        sql.forEach(
                row -> byShard.computeIfAbsent(
                                ShardHash.of(row.getString(2), row.getString(3), shards), shard -> new ArrayList<>())
                        .add(sql.syntax().uuid(row, 1)),
                sql.syntax().selectSkipLocked("id, aggregatetype, aggregateid", due, BATCH),
                channel);
        int released = 0;
        for (Map.Entry<Integer, List<UUID>> shard : byShard.entrySet()) {
            Where ids = Where.in("id", shard.getValue());
            released += sql.update(
                    "UPDATE outbox_waiting SET shard = " + shard.getKey() + ", reason = '" + Waiting.DELAYED + "'"
                            + ids.text(),
                    ids.parameters());
        }
        return released;
    }
}
