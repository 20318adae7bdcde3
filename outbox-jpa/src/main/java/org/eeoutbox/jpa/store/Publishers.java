package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.dialect.RelayDialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.Mutex;
import org.eeoutbox.jpa.schema.Publisher;

/**
 * Who publishes the events of the tables: relays or an external reader, never both, since a reader of the log sees all
 * channels. The {@link Publisher} changes where a channel is
 * paused, which stands for an operator's word that the other side has stopped.
 */
public final class Publishers {

    private static final String TO_RELAYS = "UPDATE outbox_channel SET " + Publisher.SWITCH + " WHERE "
            + Publisher.EXTERNAL.condition() + " AND paused_since IS NOT NULL";

    /** A reader that begins now would never see what is left; delayed events are put into the log when they are due. */
    private static final String DRAINED = " WHERE " + Publisher.RELAY.condition() + " AND paused_since IS NOT NULL"
            + " AND NOT EXISTS (SELECT 1 FROM outbox_event e WHERE e.channel = c.channel)"
            + " AND NOT EXISTS (SELECT 1 FROM outbox_waiting w WHERE w.channel = c.channel AND w.reason NOT IN ('"
            + Waiting.DELAYED + "', '" + Waiting.SCHEDULED + "', '" + Waiting.REPLAY + "'))"
            + " AND NOT EXISTS (SELECT 1 FROM outbox_quarantine q WHERE q.channel = c.channel)";

    private Publishers() {}

    /** Makes sure that relays may publish; part of the connection's transaction. */
    public static void requireRelays(Sql sql, RelayDialect dialect) throws SQLException {
        dialect.lock(sql, SqlRunner.IDLE_TIMEOUT, Mutex.CHANNELS.row());
        sql.update(TO_RELAYS);
        List<String> read = channels(sql, Publisher.EXTERNAL);
        if (!read.isEmpty()) {
            throw new OutboxConfigurationException("An external reader publishes the events of the channels " + read
                    + "; a relay would duplicate them. Set outbox.relay=external on this node too. To switch to the"
                    + " built-in relay, stop the reader, pause these channels and restart.");
        }
    }

    /**
     * Makes sure that an external reader may publish; part of the connection's transaction.
     *
     * @param sql in a transaction
     * @param channels those of this application
     * @param shards into how many parts they are divided
     * @return whether it did so before
     * @throws SQLException if the database fails
     * @throws OutboxConfigurationException if relays serve a channel of these tables, or may have left something
     */
    public static boolean requireReader(Sql sql, Collection<String> channels, int shards) throws SQLException {
        lock(sql);
        boolean before = !channels(sql, Publisher.EXTERNAL).isEmpty();
        for (String channel : new TreeSet<>(channels)) {
            if (ShardNumbers.addChannel(sql, channel, shards, before ? Publisher.EXTERNAL : Publisher.RELAY)
                    && !before) {
                sql.update("UPDATE outbox_channel SET paused_since = CURRENT_TIMESTAMP WHERE channel = ?", channel);
            }
        }
        sql.update(sql.syntax().updateAs("outbox_channel", "c", Publisher.SWITCH + ", paused_since = NULL") + DRAINED);
        List<String> served = channels(sql, Publisher.RELAY);
        if (!served.isEmpty()) {
            throw new OutboxConfigurationException("The built-in relay owns the channels " + served
                    + " or has unpublished events in them; an external reader would duplicate or miss events."
                    + " Let the relay drain them, pause these channels, stop all nodes and restart.");
        }
        for (String channel : channels(sql, Publisher.EXTERNAL)) {
            BlockedAggregates.clearSkipped(sql, channel);
        }
        for (String channel : new TreeSet<>(channels)) {
            ShardNumbers.require(sql, channel, shards);
            ShardNumbers.addShards(sql, channel, shards);
        }
        return before;
    }

    /** Serializes changes of the publisher. The removal of rows that a reader has read also takes this lock, briefly. */
    private static void lock(Sql sql) throws SQLException {
        sql.exists(sql.syntax().selectForUpdate(Mutex.CHANNELS.row()));
    }

    private static List<String> channels(Sql sql, Publisher publisher) throws SQLException {
        return sql.strings("SELECT channel FROM outbox_channel WHERE " + publisher.condition() + " ORDER BY channel");
    }
}
