package org.eeoutbox.jpa.dialect;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Where;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.ShardId;

/** Polls, locks and reads shards. Databases override what they can do better. Thread-safe. */
public class ClaimReader {

    /** The shard of scheduled events, which no relay claims. */
    public static final int SCHEDULED = -1;

    /** The start of a test for events in shard {@code s}; takes further conditions and a closing bracket. */
    protected static final String HAS_EVENTS =
            "EXISTS (SELECT 1 FROM outbox_event e WHERE e.channel = s.channel AND e.shard = s.shard";

    protected static final String HAS_DUE = "EXISTS (SELECT 1 FROM outbox_waiting w WHERE w.channel = s.channel"
            + " AND w.shard = s.shard AND w.available_at <= CURRENT_TIMESTAMP)";
    protected static final String SHARDS = " FROM outbox_shard s JOIN outbox_channel c ON c.channel = s.channel";
    protected static final String ACTIVE = "c.paused_since IS NULL AND " + Publisher.RELAY.condition();

    /** What follows the select list of {@link #lock}; parameters: channel, shard. */
    protected static final String ACTIVE_SHARD = " FROM outbox_shard s WHERE s.channel = ? AND s.shard = ?"
            + " AND NOT EXISTS (SELECT 1 FROM outbox_channel c WHERE c.channel = s.channel"
            + " AND (c.paused_since IS NOT NULL OR " + Publisher.EXTERNAL.condition() + "))";

    /**
     * A locked shard.
     *
     * @param version changes with the shard's blocked aggregates; as recent as the lock
     * @param due whether waiting events are due; may be older than the lock
     */
    public record Lock(ShardId shard, long version, boolean due) {}

    /** Rows in claim order, and whether the shard should be claimed again for others. */
    public record Page<T>(List<T> rows, boolean more) {}

    /** A table that claims read; {@code extra} follows the event's columns. */
    public record Source(String table, String condition, String order, String extra) {

        public static final Source EVENTS =
                new Source("outbox_event", "position >= ?", "position", "0 AS attempts, NULL AS reason");
        public static final Source DUE = new Source(
                "outbox_waiting",
                "available_at <= CURRENT_TIMESTAMP",
                "available_at, position",
                "attempts, reason, available_at");

        public String firstRows() {
            return " WHERE channel = ? AND shard = ? AND " + condition + " ORDER BY " + order + " LIMIT ?";
        }

        public String bytesBefore(String bytes) {
            return "SUM(COALESCE(" + bytes + ", 0)) OVER (ORDER BY " + order
                    + " ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS bytes_before";
        }
    }

    /** The shards that have work, by one statement. {@link #SCHEDULED} is among them if it has due events. */
    public List<ShardId> pending(Sql sql, Set<String> channels) throws SQLException {
        Where where = Where.in("s.channel", channels);
        return sql.list(
                row -> new ShardId(row.getString(1), row.getInt(2)),
                "SELECT s.channel, s.shard" + SHARDS + where.text() + " AND " + ACTIVE + " AND (" + HAS_EVENTS + ") OR "
                        + HAS_DUE + ")" + (" UNION ALL " + dueScheduled(sql, "")).repeat(channels.size()),
                withProbes(channels, where.parameters()));
    }

    /**
     * A query for a channel and {@link #SCHEDULED}, if that has due events. Both parameters are the channel, because any planner
     * makes a range of constants.
     *
     * @param more further columns, each after a comma
     */
    public static String dueScheduled(Sql sql, String more) {
        return "SELECT channel, " + SCHEDULED + more
                + " FROM outbox_channel WHERE channel = ? AND paused_since IS NULL AND"
                + " (SELECT available_at FROM outbox_waiting WHERE channel = ? AND shard = " + SCHEDULED
                + " AND available_at <= CURRENT_TIMESTAMP ORDER BY channel, shard, available_at"
                + sql.syntax().limit(1)
                + ") IS NOT NULL";
    }

    /** Adds the parameters of one {@link #dueScheduled} per channel. */
    protected static Object[] withProbes(Set<String> channels, Object... parameters) {
        return Stream.concat(Stream.of(parameters), channels.stream().flatMap(channel -> Stream.of(channel, channel)))
                .toArray();
    }

    /** Locks a shard without waiting; empty if it is taken, paused or published externally. */
    public Optional<Lock> lock(Sql sql, ShardId shard, Duration maxHold) throws SQLException {
        return sql.first(
                row -> new Lock(shard, row.getLong(1), row.getBoolean(2)),
                "SELECT s.blocked, " + HAS_DUE + ACTIVE_SHARD + " FOR UPDATE SKIP LOCKED",
                shard.channel(),
                shard.shard());
    }

    /** Reads waiting events that are due. The byte limit does not apply to the first one. */
    public <T extends Claimed> List<T> due(Sql sql, ShardId shard, int rows, long bytes, Sql.Mapper<T> mapper)
            throws SQLException {
        return sql.list(mapper, query(Source.DUE), shard.channel(), shard.shard(), rows, bytes);
    }

    /** Reads the first events of a shard, never one without its unpublished predecessors. */
    public <T extends Claimed> Page<T> events(Sql sql, Lock lock, int rows, long bytes, Sql.Mapper<T> mapper)
            throws SQLException {
        ShardId shard = lock.shard();
        List<T> found = sql.list(mapper, query(Source.EVENTS), shard.channel(), shard.shard(), 0L, rows, bytes);
        return new Page<>(found, found.size() == rows);
    }

    /** Names outbox_event in the FROM clause of a query that must use the claim index, even for a long range. */
    public String eventsByIndex() {
        return "outbox_event";
    }

    /** Drops what was learned from earlier claims: after a failure the server may have lost its last changes. */
    public void reset() {}

    /** The query of a claim; parameters: channel, shard, those of the source's condition, rows, bytes. */
    public String query(Source source) {
        return "SELECT " + EventColumns.ALL + ", " + source.extra() + " FROM (SELECT f.*, "
                + source.bytesBefore("OCTET_LENGTH(payload)") + " FROM (SELECT * FROM " + source.table()
                + source.firstRows() + ") f) b WHERE bytes_before IS NULL OR bytes_before < ? ORDER BY "
                + source.order();
    }
}
