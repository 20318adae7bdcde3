package org.eeoutbox.jpa.dialect;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Counters;
import org.eeoutbox.spi.ShardId;

/** Polls, locks and reads shards. Databases override what they can do better. Thread-safe. */
public class ClaimReader {

    /** The shard of scheduled events, which no relay claims. */
    public static final int SCHEDULED = -1;

    /** An expression for the bytes that a row takes of a claim's limit. */
    public static final String BYTES = "(COALESCE(OCTET_LENGTH(payload), 0) + COALESCE(OCTET_LENGTH(headers), 0))";

    /** The range of {@link #anyRow} for shard {@code s}. */
    public static final String OF_SHARD = "x.channel = s.channel AND x.shard = s.shard";

    protected static final String ACTIVE =
            "c.paused_since IS NULL AND c.catch_up_since IS NULL AND " + Publisher.RELAY.condition();

    /** What follows the select list of {@link #lock}; parameters: channel, shard. */
    protected static final String ACTIVE_SHARD = activeShards("?");

    /**
     * A locked shard.
     *
     * @param version changes with the shard's blocked aggregates; as recent as the lock
     * @param due whether waiting events are due; may be older than the lock
     */
    public record Lock(ShardId shard, long version, boolean due) {}

    /** Rows in claim order, and whether the shard should be claimed again for others. */
    public record Page<T>(List<T> rows, boolean more) {}

    /** An index that begins with the channel. */
    public record Index(String table, String name, String columns) {

        public static final Index EVENTS = new Index("outbox_event", "outbox_event_claim", "channel, shard, position");
        public static final Index DUE =
                new Index("outbox_waiting", "outbox_waiting_due", "channel, shard, available_at, position");
        public static final Index BLOCKED = new Index("outbox_blocked", "outbox_blocked_shard", "channel, shard");
        public static final Index QUARANTINE = new Index(
                "outbox_quarantine", "outbox_quarantine_aggregate", "channel, aggregatetype, aggregateid, position");
    }

    /** A table that claims read; {@code extra} follows the event's columns. */
    public record Source(String table, String condition, String order, String extra) {

        public static final Source EVENTS =
                new Source("outbox_event", "position >= ?", "position", "0 AS attempts, NULL AS reason");
        public static final Source DUE = new Source(
                "outbox_waiting",
                "available_at <= CURRENT_TIMESTAMP",
                "available_at, position",
                "attempts, reason, available_at, error_kind");

        public String firstRows() {
            return " WHERE channel = ? AND shard = ? AND " + condition + " ORDER BY " + order + " LIMIT ?";
        }

        public String bytesBefore(String bytes) {
            return "SUM(" + bytes + ") OVER (ORDER BY " + order
                    + " ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS bytes_before";
        }
    }

    /** The shards that have work, by one statement. {@link #SCHEDULED} is among them if it has due events. */
    public List<ShardId> pending(Sql sql, Set<String> channels) throws SQLException {
        Fragment shards = Fragment.of(
                        "SELECT s.channel, s.shard FROM outbox_shard s JOIN outbox_channel c ON c.channel = s.channel")
                .where(Fragment.in("s.channel", channels))
                .and(ACTIVE)
                .and("(" + anyRow(Index.EVENTS, OF_SHARD) + " OR " + hasDue() + ")");
        Fragment scheduled = Fragment.of("SELECT c.channel, " + SCHEDULED + " FROM outbox_channel c")
                .where(Fragment.in("c.channel", channels))
                .and(ACTIVE)
                .and(hasDueScheduled());
        return sql.list(
                row -> new ShardId(row.getString(1), row.getInt(2)), Fragment.unionAll(List.of(shards, scheduled)));
    }

    /** The tables that the last poll has found to have outgrown their statistics. */
    public Set<String> outgrownTables() {
        return Set.of();
    }

    /** Updates the statistics of one of the {@link #outgrownTables}, in a transaction that does nothing else. */
    public void analyze(Sql sql, String table) throws SQLException {}

    /** Like {@link #ACTIVE_SHARD}, for the shards whose number equals an expression. */
    protected static String activeShards(String number) {
        return " FROM outbox_shard s WHERE s.channel = ? AND s.shard = " + number
                + " AND NOT EXISTS (SELECT 1 FROM outbox_channel c WHERE c.channel = s.channel"
                + " AND (c.paused_since IS NOT NULL OR c.catch_up_since IS NOT NULL OR "
                + Publisher.EXTERNAL.condition() + "))";
    }

    /** A condition for a waiting event that is due in shard {@code s}. */
    protected final String hasDue() {
        return hasDue("s.channel", "s.shard");
    }

    /** A condition for a scheduled event that is due in channel {@code c}. */
    public final String hasDueScheduled() {
        return hasDue("c.channel", Integer.toString(SCHEDULED));
    }

    private String hasDue(String channel, String shard) {
        return anyRow(
                Index.DUE,
                "x.channel = " + channel + " AND x.shard = " + shard + " AND x.available_at <= CURRENT_TIMESTAMP");
    }

    /**
     * A condition for a row {@code x} in a range of an index, at the cost of one probe. With EXISTS, a planner scans the table
     * if its statistics promise an early match, as they do for every shard when one shard has all rows.
     */
    public String anyRow(Index index, String range) {
        return "(SELECT 1 FROM " + index.table() + " x WHERE " + range + " ORDER BY " + index.columns()
                + " LIMIT 1) IS NOT NULL";
    }

    /** Locks a shard without waiting; empty if it is taken, paused, held by a catch-up or published externally. */
    public Optional<Lock> lock(Sql sql, ShardId shard, Duration maxHold) throws SQLException {
        return sql.first(
                row -> new Lock(shard, row.getLong(1), row.getBoolean(2)),
                "SELECT s.blocked, " + hasDue() + ACTIVE_SHARD + " FOR UPDATE SKIP LOCKED",
                shard.channel(),
                shard.shard());
    }

    /**
     * Reads the database's activity counters. Empty if it does not count its clients' transactions for everyone to
     * read.
     */
    public Optional<Counters> counters(Sql sql) throws SQLException {
        return Optional.empty();
    }

    /** Reads waiting events that are due. The byte limit does not apply to the first one. */
    public <T extends Claimed> List<T> due(Sql sql, ShardId shard, int rows, long bytes, Sql.Mapper<T> mapper)
            throws SQLException {
        return sql.list(mapper, query(Source.DUE), shard.channel(), shard.shard(), rows, bytes);
    }

    /** Like {@link #due}, but passes over the events that meet a condition. */
    public <T extends Claimed> List<T> dueExcept(
            Sql sql, ShardId shard, Fragment excluded, int rows, long bytes, Sql.Mapper<T> mapper) throws SQLException {
        Source due = Source.DUE;
        String condition = due.condition() + " AND NOT (" + excluded.text() + ")";
        return sql.list(
                mapper,
                query(new Source(due.table(), condition, due.order(), due.extra())),
                Stream.of(List.of(shard.channel(), shard.shard()), excluded.values(), List.of(rows, bytes))
                        .flatMap(List::stream)
                        .toArray());
    }

    /**
     * Reads the first events of a shard, never one without its unpublished predecessors.
     *
     * @param columns further columns of the row {@code e}, each after a comma
     */
    public <T extends Claimed> Page<T> events(
            Sql sql, Lock lock, int rows, long bytes, Fragment columns, Sql.Mapper<T> mapper) throws SQLException {
        List<T> found = sql.list(mapper, eventsFrom(lock.shard(), 0, rows, bytes, columns));
        return new Page<>(found, found.size() == rows);
    }

    /** The query of {@link #events}, from a position on. */
    protected final Fragment eventsFrom(ShardId shard, long position, int rows, long bytes, Fragment columns) {
        Source events = Source.EVENTS;
        return new Fragment(
                query(new Source(events.table(), events.condition(), events.order(), events.extra() + columns.text())),
                Stream.concat(
                                columns.values().stream(),
                                Stream.of(shard.channel(), shard.shard(), position, rows, bytes))
                        .toList());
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
                + source.bytesBefore(BYTES) + " FROM (SELECT * FROM " + source.table()
                + source.firstRows() + ") f) e WHERE bytes_before IS NULL OR bytes_before < ? ORDER BY "
                + source.order();
    }
}
