package org.eeoutbox.jpa.store.relay;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.jpa.store.RelayTransaction;
import org.eeoutbox.jpa.store.RowReader;
import org.eeoutbox.jpa.store.state.BlockedQueues;
import org.eeoutbox.jpa.store.state.CatchUpQueue;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;

/** The events that one claim has read from a locked shard, and their settlement. Used by one thread at a time. */
final class JdbcClaim implements Claim {

    private final Claims claims;
    private final RelayTransaction transaction;
    private final ShardId shard;
    private final List<Row> rows = new ArrayList<>();

    /** Pending events of blocked aggregates, which the settlement moves to outbox_waiting. */
    private final List<OutboxEvent> held = new ArrayList<>();

    private final Map<BlockedAggregates.Key, UUID> last = new HashMap<>();
    private final Set<Claimed> settledAhead = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Requests for missed events whose predecessors are unfinished, which the settlement postpones. */
    private List<UUID> blockedRequests = List.of();

    private int found;
    private long bytes;
    private boolean more;
    private boolean ended;

    JdbcClaim(Claims claims, RelayTransaction transaction, ShardId shard) {
        this.claims = claims;
        this.transaction = transaction;
        this.shard = shard;
    }

    @Override
    public Optional<Claim> claimAlso(ShardId another, Limits limits) {
        requireOpen();
        return claims.claim(transaction, another, limits);
    }

    private void requireOpen() {
        if (ended) {
            throw new IllegalStateException("The claim of " + shard + " has ended.");
        }
    }

    /** Reads due events into at most half of the claim, so that retries cannot starve new events. Returns whether that half is full. */
    boolean readDue(Sql sql, Limits limits) throws SQLException {
        int most = (limits.rows() + 1) / 2;
        long mostBytes = limits.bytes() / 2;
        Sql.Mapper<Row> mapper = new RowReader(sql.syntax(), shard);
        List<Row> due = claims.reader().due(sql, shard, most, mostBytes, mapper);
        RunningCalls running = RunningCalls.find(sql, shard, limits.maxHold(), due);
        if (due.stream().anyMatch(running::holdsBack)) {
            // Events that wait for a running call stay first in the index until it ends, and must not hide the other
            // due events.
            due = claims.reader().dueExcept(sql, shard, running.heldBack(), most, mostBytes, mapper);
        }
        DueRequests sorted = DueRequests.sort(sql, shard.channel(), due);
        sorted.ready().forEach(this::add);
        blockedRequests = sorted.blocked();
        List<Row> resuming = rows.stream().filter(Row::isResuming).toList();
        BlockedQueues queues = new BlockedQueues(sql, claims.dialect(), shard);
        for (int i = 0; i < resuming.size() && rows.size() < most && bytes < mostBytes; i++) {
            int share = Math.max(1, (most - rows.size()) / (resuming.size() - i));
            queues.successors(resuming.get(i), share, mostBytes - bytes).forEach(this::add);
        }
        boolean full = due.size() == most || bytes >= mostBytes;
        more = (full && !rows.isEmpty()) || rows.size() == most || !resuming.isEmpty() || !blockedRequests.isEmpty();
        return full;
    }

    /**
     * Reads pending events. The query is separate from the statement that locks the shard, since its snapshot must
     * reflect what the lock's previous holder has deleted.
     */
    void readEvents(Sql sql, BlockedAggregates blocked, ClaimReader.Lock lock, Limits limits) throws SQLException {
        int most = limits.rows() - rows.size();
        long mostBytes = limits.bytes() - bytes;
        if (most <= 0) {
            more = true;
            return;
        }
        addPending(claims.readPending(sql, lock, blocked, most, mostBytes));
        more |= bytes >= limits.bytes();
    }

    void addPending(ClaimReader.Page<Row> page) {
        for (Row row : page.rows()) {
            if (row.isHeld()) {
                held.add(row.event());
            } else {
                add(row);
            }
        }
        more |= page.more() || !held.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    /** Makes the relay claim the shard again at once. */
    void expectMore() {
        more = true;
    }

    private void add(Row row) {
        UUID predecessor =
                row.isOrdered() ? last.put(row.aggregate(), row.event().id()) : null;
        rows.add(predecessor == null ? row : row.following(predecessor));
        bytes += row.bytes();
    }

    @Override
    public List<Claimed> events() {
        return Collections.unmodifiableList(rows);
    }

    @Override
    public boolean more() {
        return more;
    }

    /**
     * Settles acked events before the claim ends. Leaves out those that affect a blocked aggregate, which must be
     * settled in order with the claim's failures.
     */
    @Override
    public void settleAhead(Collection<Claimed> acked) {
        write(Outcome.published(takePlain(acked)), List.of());
    }

    /** Like {@link #settleAhead}, with one statement for several claims of one transaction. */
    static void settleAllAhead(Map<Claim, Collection<Claimed>> acked) {
        Map<JdbcClaim, List<Claimed>> plain = new HashMap<>();
        acked.forEach((claim, rows) -> plain.put((JdbcClaim) claim, ((JdbcClaim) claim).takePlain(rows)));
        List<OutboxEvent> events = plain.values().stream()
                .flatMap(List::stream)
                .map(Claimed::event)
                .toList();
        if (events.isEmpty()) {
            return;
        }
        JdbcClaim any = plain.keySet().iterator().next();
        String channel = any.shard.channel();
        int left = any.transaction.change(
                "settle events of " + channel, sql -> any.claims.settlePlain(sql, channel, events));
        for (Map.Entry<JdbcClaim, List<Claimed>> each : plain.entrySet()) {
            int share = Math.min(left, each.getValue().size());
            each.getKey().found += share;
            left -= share;
        }
    }

    /** Returns the acked events that can be settled ahead and have not been, and leaves them out of the later settlement. */
    private List<Claimed> takePlain(Collection<Claimed> acked) {
        requireOpen();
        List<Claimed> plain = acked.stream()
                .filter(each -> ((Row) each).isPlain() && !settledAhead.contains(each))
                .toList();
        settledAhead.addAll(plain);
        return plain;
    }

    @Override
    public void keepAlive() {
        requireOpen();
        transaction.run(
                "keep its claim of " + shard, sql -> sql.exists(sql.syntax().selectValues("1")));
    }

    @Override
    public int settle(Outcome outcome) {
        requireOpen();
        part();
        List<Claimed> rest = outcome.published().stream()
                .filter(each -> !settledAhead.contains(each))
                .toList();
        if (!blockedRequests.isEmpty()) {
            transaction.change("postpone missed events of " + shard, sql -> {
                CatchUpQueue.postpone(sql, blockedRequests);
                return true;
            });
        }
        write(new Outcome(rest, outcome.failed()), held);
        transaction.endUnlessClaimed("settle events of " + shard);
        return found;
    }

    private void write(Outcome outcome, List<OutboxEvent> toHold) {
        if (!outcome.isEmpty() || !toHold.isEmpty()) {
            found += transaction.change("settle events of " + shard, sql -> claims.settle(sql, shard, outcome, toHold));
        }
    }

    @Override
    public void close() {
        if (!ended) {
            part();
            if (!transaction.hasEnded()) {
                transaction.endUnlessClaimed("release " + shard);
            }
        }
    }

    private void part() {
        ended = true;
        transaction.part();
    }
}
