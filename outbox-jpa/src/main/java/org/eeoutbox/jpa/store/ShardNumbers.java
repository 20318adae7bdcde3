package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Mutex;
import org.eeoutbox.jpa.schema.Publisher;

/** Into how many shards each channel is divided: all nodes have to agree, or events of one aggregate go into two. */
public final class ShardNumbers {

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    private static final String DIVIDE_ANEW =
            "UPDATE outbox_channel SET " + Publisher.SET_SHARDS + " WHERE channel = ? AND " + Publisher.SHARDS + " <> ?"
                    + " AND paused_since IS NOT NULL"
                    + " AND NOT EXISTS (SELECT 1 FROM outbox_event e WHERE e.channel = ?)"
                    + " AND NOT EXISTS (SELECT 1 FROM outbox_waiting w WHERE w.channel = ? AND w.shard > "
                    + ClaimReader.SCHEDULED + ")"
                    + " AND NOT EXISTS (SELECT 1 FROM outbox_quarantine q WHERE q.channel = ?)";

    /** The class of errors that a missing right belongs to, on all databases. */
    private static final String NO_RIGHT = "42";

    private ShardNumbers() {}

    /** Makes a channel known that a relay serves, with its shards. */
    public static void register(Sql sql, String channel, int shards) throws SQLException {
        boolean known = !addChannel(sql, channel, shards, Publisher.RELAY);
        require(sql, channel, shards);
        Optional<String> lost = beyond(sql, channel, shards);
        if (lost.isPresent() && !known) {
            throw new OutboxConfigurationException(lost.get());
        }
        // The number of a channel that is known cannot be changed while there are events.
        lost.ifPresent(problem -> LOG.log(System.Logger.Level.WARNING, "OUTBOX-104 {0}", problem));
        addShards(sql, channel, shards);
    }

    /** Adds a channel and returns whether it is new. The caller holds {@link Mutex#CHANNELS}. */
    public static boolean addChannel(Sql sql, String channel, int shards, Publisher publisher) throws SQLException {
        String insert = "INSERT INTO outbox_channel (channel, shards) VALUES (?, ?)";
        return of(sql, channel, 0) == 0 && sql.update(insert, channel, publisher.encode(shards)) > 0;
    }

    /** Adds the missing shards of a channel. The caller holds {@link Mutex#CHANNELS}. */
    public static void addShards(Sql sql, String channel, int shards) throws SQLException {
        List<Integer> known =
                sql.list(row -> row.getInt(1), "SELECT shard FROM outbox_shard WHERE channel = ?", channel);
        for (int shard = 0; shard < shards; shard++) {
            if (!known.contains(shard)) {
                sql.update("INSERT INTO outbox_shard (channel, shard) VALUES (?, ?)", channel, shard);
            }
        }
    }

    /** Refuses another number than the channel has, unless it is drained and paused: then that is changed. */
    static void require(Sql sql, String channel, int shards) throws SQLException {
        int there = of(sql, channel, shards);
        if (there != shards && !divideAnew(sql, channel, shards)) {
            throw refusal(channel, there, shards);
        }
    }

    /**
     * What is wrong if events have been stored above that number, as by a node that came before the first relay: nobody
     * looks for them. Former shards stay known, for replays.
     */
    private static Optional<String> beyond(Sql sql, String channel, int shards) throws SQLException {
        for (String table : List.of("outbox_event", "outbox_waiting")) {
            String query = "SELECT MAX(shard) FROM " + table + " t WHERE channel = ? AND shard >= ?"
                    + " AND NOT EXISTS (SELECT 1 FROM outbox_shard s WHERE s.channel = t.channel AND s.shard = t.shard)";
            int highest =
                    sql.first(row -> row.getInt(1), query, channel, shards).orElse(0);
            if (highest >= shards) {
                return Optional.of("The channel '" + channel + "' has events in shard " + highest
                        + ", and outbox.shards is " + shards + ", so no relay polls them. Set outbox.shards"
                        + " on all nodes to the value of the node that stored them.");
            }
        }
        return Optional.empty();
    }

    static OutboxConfigurationException refusal(String channel, int there, int shards) {
        return new OutboxConfigurationException("The channel '" + channel + "' has " + there
                + " shards in the database, and outbox.shards is " + shards
                + ". A change would put events of one aggregate into two shards: set outbox.shards back to "
                + there + ", or stop all nodes when the channel is drained and paused, and start them with the new"
                + " number.");
    }

    public static int of(Sql sql, String channel, int unknown) throws SQLException {
        String query = "SELECT " + Publisher.SHARDS + " FROM outbox_channel WHERE channel = ?";
        return sql.first(row -> row.getInt(1), query, channel).orElse(unknown);
    }

    /**
     * Changes the number of a channel that holds no event and was paused, which nobody does by chance: nodes that go on
     * with the old number could not be seen. Shards that are too many stay, empty. Of several nodes, one does it.
     */
    private static boolean divideAnew(Sql sql, String channel, int shards) throws SQLException {
        try {
            sql.update(DIVIDE_ANEW, shards, channel, shards, channel, channel, channel);
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith(NO_RIGHT)) {
                return false;
            }
            throw e;
        }
        if (of(sql, channel, shards) != shards) {
            return false;
        }
        // They name the shards as they were. The next event of such an aggregate has the one left out as predecessor.
        BlockedAggregates.clearSkipped(sql, channel);
        return true;
    }
}
