package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.jpa.db.postgresql.LowerBounds.Slice;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.JointReader;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Counters;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/** Reads each shard by its index and from its {@link LowerBounds lower bound}. */
final class PostgreSqlClaimReader extends ClaimReader implements JointReader {

    /** When the server was started, and when it lost its statistics, as after a crash of one of its processes. */
    private static final String SERVER = "CONCAT(EXTRACT(epoch FROM pg_postmaster_start_time()), '/',"
            + " EXTRACT(epoch FROM pg_stat_get_bgwriter_stat_reset_time()))";

    /**
     * A claim reads by its index whatever the statistics say, for they are old when a backlog has just come. And since
     * there is nothing to choose, the plan is made once and kept: to make it takes longer than to read a few events. It is
     * not to be compiled either, as plans are that seem to cost much.
     */
    static final String BY_INDEX = Stream.of(
                    "plan_cache_mode', 'force_generic_plan",
                    "enable_seqscan', 'off",
                    "enable_bitmapscan', 'off",
                    "enable_sort', 'off",
                    "jit', 'off")
            .map(setting -> "set_config('" + setting + "', true), ")
            .collect(Collectors.joining());

    /** The server and its writers. An INSERT takes this lock before it draws a position, and keeps it when prepared. */
    static final String WRITERS =
            "(SELECT CONCAT(" + SERVER + ", ' ', string_agg(virtualtransaction, ' ')) FROM pg_locks"
                    + " WHERE relation = CAST('outbox_event' AS regclass) AND mode = 'RowExclusiveLock') AS writers";

    /** The bounds of channel {@code n}, which are one stretch of each array. */
    private static final String BOUNDS = Stream.of("integer", "bigint", "bigint", "bigint", "bigint")
            .map(type -> "(CAST(? AS " + type + "[]))[n.low:n.high]")
            .collect(Collectors.joining(", ", "unnest(", ") b (shard, number, position, seen, until)"));

    private final String poll = poll() + OutgrownTables.IN_POLL;
    private final LowerBounds bounds = new LowerBounds(System::nanoTime);

    /** The shards whose last claim had a row too large for {@link SmallRows}. */
    private final Set<ShardId> withLargeRows = ConcurrentHashMap.newKeySet();

    private volatile Set<String> outgrown = Set.of();

    /** Joins channel by channel. A join of all shards with all bounds is quadratic if the planner expects few of them. */
    private String poll() {
        String below = anyRow(Index.EVENTS, OF_SHARD + " AND x.position >= b.seen AND x.position < b.until");
        String above = anyRow(Index.EVENTS, OF_SHARD + " AND x.position >= COALESCE(b.position, 0)");
        return "SELECT c.channel, p.shard, p.below"
                + " FROM unnest(CAST(? AS varchar[]), CAST(? AS integer[]), CAST(? AS integer[])) n (channel, low, high),"
                + " LATERAL (SELECT channel FROM outbox_channel c WHERE c.channel = n.channel AND " + ACTIVE
                + " LIMIT 1) c, LATERAL (SELECT s.shard, " + below + " AS below FROM outbox_shard s LEFT JOIN " + BOUNDS
                + " ON b.shard = s.shard AND b.number = s.blocked AND CAST(? AS text) = (SELECT " + SERVER + ")"
                + " WHERE s.channel = c.channel AND (" + above + " OR " + below + " OR " + hasDue() + ")"
                + " UNION ALL SELECT " + SCHEDULED + ", FALSE WHERE " + hasDueScheduled() + ") p";
    }

    @Override
    public List<ShardId> pending(Sql sql, Set<String> channels) throws SQLException {
        List<Slice> slices = bounds.slices();
        Set<ShardId> below = new HashSet<>();
        long begin = System.nanoTime();
        List<ShardId> pending = sql.list(
                row -> {
                    ShardId shard = new ShardId(row.getString(1), row.getInt(2));
                    if (row.getBoolean(3)) {
                        below.add(shard);
                    }
                    return shard;
                },
                poll,
                pollParameters(sql, List.copyOf(channels), slices));
        if (!channels.isEmpty()) {
            bounds.seen(slices, below, System.nanoTime() - begin);
        }
        outgrown = pending.stream()
                .filter(row -> row.shard() == OutgrownTables.SHARD)
                .map(ShardId::channel)
                .collect(Collectors.toSet());
        pending.removeIf(row -> row.shard() == OutgrownTables.SHARD);
        return pending;
    }

    @Override
    public Set<String> outgrownTables() {
        return outgrown;
    }

    @Override
    public void analyze(Sql sql, String table) throws SQLException {
        OutgrownTables.analyze(sql, table);
    }

    private static Object[] pollParameters(Sql sql, List<String> channels, List<Slice> all) throws SQLException {
        Map<String, List<Slice>> byChannel = all.stream()
                .collect(Collectors.groupingBy(slice -> slice.bound().shard().channel()));
        List<Slice> slices = new ArrayList<>();
        List<Integer> low = new ArrayList<>();
        List<Integer> high = new ArrayList<>();
        for (String channel : channels) {
            low.add(slices.size() + 1);
            slices.addAll(byChannel.getOrDefault(channel, List.of()));
            high.add(slices.size());
        }
        return new Object[] {
            array(sql, "varchar", channels, channel -> channel),
            array(sql, "integer", low, index -> index),
            array(sql, "integer", high, index -> index),
            array(sql, "integer", slices, slice -> slice.bound().shard().shard()),
            array(sql, "bigint", slices, slice -> slice.bound().number()),
            array(sql, "bigint", slices, slice -> slice.bound().from()),
            array(sql, "bigint", slices, Slice::from),
            array(sql, "bigint", slices, Slice::to),
            // All bounds are of one server, since another one makes them void.
            slices.isEmpty() ? "" : String.valueOf(slices.get(0).bound().server())
        };
    }

    @Override
    public Optional<Lock> lock(Sql sql, ShardId shard, Duration maxHold) throws SQLException {
        return lockWhere(sql, shard.channel(), Fragment.of("?", shard.shard()), maxHold).stream()
                .findFirst();
    }

    /** The subquery hides the array's length, for which the statement would be planned again each time. */
    @Override
    public List<Lock> lockAll(Sql sql, List<ShardId> shards, Duration maxHold) throws SQLException {
        Fragment numbers = Fragment.of(
                "ANY(CAST((SELECT CAST(? AS integer[])) AS integer[]))", array(sql, "integer", shards, ShardId::shard));
        return lockWhere(sql, shards.get(0).channel(), numbers, maxHold);
    }

    /** The commit does not wait for the disk: after a crash, the events settled last are just published again. */
    private List<Lock> lockWhere(Sql sql, String channel, Fragment number, Duration maxHold) throws SQLException {
        LowerBounds.Look look = bounds.look();
        String query = "SELECT s.blocked, " + hasDue() + ", " + BY_INDEX + idleLimit(maxHold)
                + ", set_config('synchronous_commit', 'off', true)" + ", "
                + (look == null ? SERVER + " AS server" : WRITERS)
                + ", s.shard" + activeShards(number.text()) + " FOR UPDATE OF s SKIP LOCKED";
        Sql.Mapper<Lock> mapper = row -> {
            if (look != null) {
                bounds.looked(look, row.getString("writers"));
            } else {
                bounds.connectedTo(row.getString("server"));
            }
            return new Lock(new ShardId(channel, row.getInt("shard")), row.getLong(1), row.getBoolean(2));
        };
        return sql.list(mapper, query, channel, number.parameters()[0]);
    }

    @Override
    public <T extends Claimed> Page<T> events(
            Sql sql, Lock lock, int rows, long bytes, Fragment columns, Sql.Mapper<T> mapper) throws SQLException {
        ShardId shard = lock.shard();
        LowerBounds.Bound bound = bounds.of(shard, lock.version());
        List<T> found = read(sql, shard, bound.from(), rows, bytes, columns, mapper);
        raise(bound, found);
        return new Page<>(found, found.size() == rows);
    }

    @Override
    public <T extends Claimed> Map<ShardId, List<T>> eventsOfAll(
            Sql sql, List<Lock> locks, int rows, long bytes, Function<ShardId, Sql.Mapper<T>> mappers)
            throws SQLException {
        List<LowerBounds.Bound> starts = locks.stream()
                .map(lock -> bounds.of(lock.shard(), lock.version()))
                .toList();
        Map<ShardId, List<T>> found = SmallRows.readAll(sql, starts, rows, bytes / rows, mappers);
        for (LowerBounds.Bound bound : starts) {
            List<T> events = found.get(bound.shard());
            if (events != null) {
                raise(bound, events);
            }
        }
        return found;
    }

    private void raise(LowerBounds.Bound bound, List<? extends Claimed> found) {
        long first = found.isEmpty() ? 0 : found.get(0).event().position();
        long last = found.isEmpty() ? 0 : found.get(found.size() - 1).event().position();
        bounds.read(bound, first, last);
    }

    private <T extends Claimed> List<T> read(
            Sql sql, ShardId shard, long from, int rows, long bytes, Fragment columns, Sql.Mapper<T> mapper)
            throws SQLException {
        long share = bytes / Math.max(1, rows);
        if (share > 0 && !withLargeRows.contains(shard)) {
            Optional<List<T>> small = SmallRows.read(sql, shard, from, rows, share, columns, mapper);
            if (small.isPresent()) {
                return small.get();
            }
        }
        LongAccumulator largest = new LongAccumulator(Math::max, 0);
        Sql.Mapper<T> measuring = row -> {
            largest.accumulate(row.getLong("bytes"));
            return mapper.map(row);
        };
        List<T> found =
                sql.list(measuring, eventsFrom(shard, from, rows, bytes, columns.append(SmallRows.BYTES_COLUMN)));
        if (largest.get() > share) {
            withLargeRows.add(shard);
        } else {
            withLargeRows.remove(shard);
        }
        return found;
    }

    /** Every writing transaction of the server takes an id. Unlike pg_stat_activity, that needs no privilege. */
    @Override
    public Optional<Counters> counters(Sql sql) throws SQLException {
        return sql.first(
                row -> new Counters(row.getLong(1), row.getLong(2)),
                "SELECT CAST(CAST(pg_snapshot_xmax(pg_current_snapshot()) AS text) AS bigint),"
                        + " pg_sequence_last_value(CAST('outbox_position' AS regclass))"
                        + " WHERE has_sequence_privilege('outbox_position', 'USAGE, SELECT')");
    }

    @Override
    public void reset() {
        bounds.forget();
    }

    /**
     * Sets the transaction's idle timeout. A client may also freeze while it receives rows, or be killed while a statement
     * runs; only Linux detects both.
     */
    static String idleLimit(Duration timeout) {
        String millis = "', '" + timeout.toMillis() + "', true)";
        return "CONCAT(set_config('idle_in_transaction_session_timeout" + millis
                + ", CASE WHEN version() LIKE '%linux%' THEN CONCAT(set_config('tcp_user_timeout" + millis
                + ", set_config('client_connection_check_interval', '1000', true)) END)";
    }

    static <T> Object array(Sql sql, String type, Collection<T> items, Function<T, @Nullable Object> value)
            throws SQLException {
        return sql.connection().createArrayOf(type, items.stream().map(value).toArray());
    }
}
