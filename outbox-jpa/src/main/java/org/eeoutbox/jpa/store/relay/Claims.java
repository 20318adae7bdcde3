package org.eeoutbox.jpa.store.relay;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.relay.JointClaims;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.dialect.JointReader;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.jpa.store.History;
import org.eeoutbox.jpa.store.RelayTransaction;
import org.eeoutbox.jpa.store.RowReader;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.copies.QueueColumns;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.jpa.store.state.Transitions;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/**
 * Claims shards, and caches their blocked aggregates and read positions between claims. All threads of a store share
 * one instance.
 */
final class Claims {

    /** A claim checks that it still has its lock if reading took longer than {@code maxHold} divided by this number. */
    private static final int LONG_READ = 20;

    private final Schema schema;
    private final History.Policy history;
    private final ScheduledEvents scheduled;
    private final OpenChannels opened;
    private final Map<ShardId, BlockedAggregates> blocked = new ConcurrentHashMap<>();
    private final Map<ShardId, FairReader> backlogs = new ConcurrentHashMap<>();
    private final Map<String, QueueColumns> queueColumns = new ConcurrentHashMap<>();
    private volatile @Nullable ClaimReader reader;

    Claims(Schema schema, History.Policy history, ScheduledEvents scheduled, OpenChannels opened) {
        this.schema = schema;
        this.history = history;
        this.scheduled = scheduled;
        this.opened = opened;
    }

    Dialect dialect() {
        return schema.dialect();
    }

    /**
     * Returns the dialect's claim reader. It is created at the first use, since the dialect is unknown until the
     * database is reached.
     */
    ClaimReader reader() {
        ClaimReader known = reader;
        return known == null ? createReader(dialect()) : known;
    }

    private synchronized ClaimReader createReader(Dialect dialect) {
        if (reader == null) {
            reader = dialect.newClaimReader();
        }
        return reader;
    }

    /** Claims a shard as part of a transaction. Empty if the shard is locked, paused or unknown. */
    Optional<Claim> claim(RelayTransaction transaction, ShardId shard, Limits limits) {
        Optional<Claim> claim = transaction.run("claim " + shard, sql -> lockAndRead(sql, transaction, shard, limits));
        claim.ifPresent(present -> transaction.join());
        return claim;
    }

    private Optional<Claim> lockAndRead(Sql sql, RelayTransaction transaction, ShardId shard, Limits limits)
            throws SQLException {
        boolean behind = scheduled.isBehind(shard.channel());
        ClaimReader.Lock lock = reader().lock(sql, shard, limits.maxHold()).orElse(null);
        if (lock == null) {
            opened.doubt();
            return Optional.empty();
        }
        return Optional.of(read(sql, new JdbcClaim(this, transaction, shard), lock, behind, limits));
    }

    boolean claimsJointly() {
        return reader instanceof JointReader;
    }

    /** Claims shards of one channel as part of a transaction; see {@link JointClaims#claimAll}. */
    Map<ShardId, Claim> claimAll(RelayTransaction transaction, List<ShardId> shards, Limits limits) {
        Map<ShardId, Claim> claims =
                transaction.run("claim " + shards, sql -> lockAndReadAll(sql, transaction, shards, limits));
        claims.forEach((shard, claim) -> transaction.join());
        return claims;
    }

    /** A shard with due events, a backlog or large payloads is read by itself, as far as the bytes allow. */
    private Map<ShardId, Claim> lockAndReadAll(
            Sql sql, RelayTransaction transaction, List<ShardId> shards, Limits limits) throws SQLException {
        JointReader joint = (JointReader) reader();
        boolean behind = scheduled.isBehind(shards.get(0).channel());
        List<ClaimReader.Lock> locks = joint.lockAll(sql, shards, limits.maxHold());
        if (locks.size() < shards.size()) {
            opened.doubt();
        }
        List<ClaimReader.Lock> plain = locks.stream()
                .filter(lock -> !behind && !lock.due() && !backlogs.containsKey(lock.shard()))
                .toList();
        long begin = System.nanoTime();
        Map<ShardId, List<Row>> found = plain.isEmpty()
                ? Map.of()
                : joint.eventsOfAll(
                        sql,
                        plain,
                        limits.rows(),
                        limits.bytes() / locks.size(),
                        shard -> new RowReader(sql.syntax(), shard));
        long bytesLeft = limits.bytes()
                - found.values().stream()
                        .flatMap(List::stream)
                        .mapToLong(Row::bytes)
                        .sum();
        Map<ShardId, Claim> claims = new HashMap<>();
        for (ClaimReader.Lock lock : locks) {
            JdbcClaim claim = new JdbcClaim(this, transaction, lock.shard());
            List<Row> rows = found.get(lock.shard());
            if (rows != null) {
                claim.addPending(new ClaimReader.Page<>(
                        blockedIn(sql, lock).applyTo(sql, lock.shard(), rows), rows.size() == limits.rows()));
            } else if (bytesLeft > 0) {
                bytesLeft -= read(sql, claim, lock, behind, new Limits(limits.rows(), bytesLeft, limits.maxHold()))
                        .bytes();
            } else {
                claim.expectMore();
            }
            claims.put(lock.shard(), claim);
        }
        checkLockAfterLongRead(sql, begin, limits);
        return claims;
    }

    private JdbcClaim read(Sql sql, JdbcClaim claim, ClaimReader.Lock lock, boolean behind, Limits limits)
            throws SQLException {
        boolean full = lock.due() && claim.readDue(sql, limits);
        if (behind && !full) {
            scheduled.runShort(lock.shard().channel());
            claim.expectMore();
        }
        BlockedAggregates blocks = blockedIn(sql, lock);
        long begin = System.nanoTime();
        claim.readEvents(sql, blocks, lock, limits);
        checkLockAfterLongRead(sql, begin, limits);
        return claim;
    }

    private BlockedAggregates blockedIn(Sql sql, ClaimReader.Lock lock) throws SQLException {
        BlockedAggregates known = blocked.getOrDefault(lock.shard(), BlockedAggregates.NONE);
        BlockedAggregates now = known.at(lock.version(), sql, lock.shard());
        if (now != known) {
            blocked.put(lock.shard(), now);
        }
        return now;
    }

    /** This process may have been frozen while the rows arrived, and have lost the lock meanwhile. */
    private static void checkLockAfterLongRead(Sql sql, long begin, Limits limits) throws SQLException {
        if (System.nanoTime() - begin > limits.maxHold().toNanos() / LONG_READ) {
            sql.exists(sql.syntax().selectValues("1"));
        }
    }

    ClaimReader.Page<Row> readPending(Sql sql, ClaimReader.Lock lock, BlockedAggregates blocks, int rows, long bytes)
            throws SQLException {
        ShardId shard = lock.shard();
        QueueColumns queues = queueColumns.computeIfAbsent(shard.channel(), channel -> new QueueColumns());
        // The reader leaves the map while in use, so that a failed read discards it and a thread that has lost its lock
        // does not share it.
        FairReader backlog =
                Objects.requireNonNullElseGet(backlogs.remove(shard), () -> new FairReader(reader(), queues));
        ClaimReader.Page<Row> page = backlog.events(sql, lock, blocks, rows, bytes);
        if (page.more()) {
            backlogs.put(shard, backlog);
        }
        return page;
    }

    /** Stores the acks and failures of claimed events, while the claim still holds the shard's lock. */
    int settle(Sql sql, ShardId shard, Outcome outcome, List<OutboxEvent> held) throws SQLException {
        return new Transitions(sql, dialect(), shard).settle(outcome, held, history.keeps(sql, shard.channel()));
    }

    /** Stores the acks of {@linkplain Row#isPlain plain} rows of any locked shards of a channel, and returns how many were still there. */
    int settlePlain(Sql sql, String channel, List<OutboxEvent> acked) throws SQLException {
        return Transitions.publishPlain(sql, dialect(), acked, history.keeps(sql, channel));
    }

    /**
     * Clears the cached read positions. After a failure, the database may have lost its last changes and may assign
     * positions again.
     */
    void forgetPositions() {
        Optional.ofNullable(reader).ifPresent(ClaimReader::reset);
        backlogs.clear();
    }

    /** Clears the cached read positions and blocked aggregates, after the tables have been recreated. */
    void forgetAll() {
        forgetPositions();
        blocked.clear();
    }
}
