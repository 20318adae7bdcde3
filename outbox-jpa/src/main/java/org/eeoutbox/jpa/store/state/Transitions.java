package org.eeoutbox.jpa.store.state;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.EventTable;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.jpa.store.RowReader;
import org.eeoutbox.jpa.store.Texts;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/**
 * Moves the events of one shard between the states pending, waiting, quarantined and published, for relays and operators
 * alike. Belongs to one transaction, which must hold the shard's lock for everything but publishing pending events.
 */
public final class Transitions {

    private static final String PENDING = "outbox_event";
    private static final String WAITING = "outbox_waiting";
    private static final String QUARANTINE = "outbox_quarantine";
    private static final String ALL = EventColumns.ALL;
    private static final String INTO_WAITING = intoWaiting("");

    /**
     * The select list that moves a parking channel's row to the history in the ordinary format. A request to reprocess
     * needs its own format only until it is finished.
     */
    private static final String OF_FINISHED_COPY =
            EventColumns.select(column -> column.equals("format") ? Integer.toString(EventTable.FORMAT) : column);

    private static final int MAX_ERROR = 2_000;
    private static final int MAX_KIND = 100;

    /**
     * The number of events that were waiting when their aggregate was unblocked.
     *
     * @param exact whether all were counted; a long queue is not read to its end
     */
    public record Unblocked(int count, boolean exact) {

        public static final Unblocked NONE = new Unblocked(0, true);

        /** Formats the count for a message, with "at least" if it is not exact. */
        public String describe() {
            return (exact ? "" : "at least ") + count;
        }
    }

    private final Sql sql;
    private final Dialect dialect;
    private final ShardId shard;
    private final BlockedTable blocked;
    private final BlockedQueues queues;
    private final DiagnosisColumns diagnoses;

    /**
     * The aggregates that this settlement has unblocked. They resume at its end, when their acked and failed events
     * have left the queue.
     */
    private final Set<BlockedAggregates.Key> unblocked = new LinkedHashSet<>();

    public Transitions(Sql sql, Dialect dialect, ShardId shard) {
        this.sql = sql;
        this.dialect = dialect;
        this.shard = shard;
        this.blocked = new BlockedTable(sql, shard);
        this.queues = new BlockedQueues(sql, dialect, shard);
        this.diagnoses = new DiagnosisColumns(sql);
    }

    /**
     * Returns the beginning of an INSERT into outbox_waiting, up to its SELECT keyword.
     *
     * @param diagnosis the {@link DiagnosisColumns}, each after a comma, or empty
     */
    private static String intoWaiting(String diagnosis) {
        return "INSERT INTO outbox_waiting (" + ALL + ", reason, available_at, attempts, error_kind, error" + diagnosis
                + ") SELECT ";
    }

    /** Waits for the shard's lock; {@code false} if there is no such shard. */
    public boolean lock() throws SQLException {
        return dialect.lock(
                sql,
                SqlRunner.IDLE_TIMEOUT,
                "outbox_shard WHERE channel = ? AND shard = ?",
                shard.channel(),
                shard.shard());
    }

    /** The shard's version, which changes with its blocked aggregates and with {@link #announceRepair}. */
    public long version() throws SQLException {
        return blocked.version();
    }

    /** Makes a relay that is settling without the shard's lock check the content of its events again. */
    public void announceRepair() throws SQLException {
        blocked.announce();
    }

    /**
     * Whether storing these acks and failures needs the shard's lock. Acks of pending events do not, unless they follow
     * a skipped event.
     */
    public static boolean needsLock(Outcome outcome) {
        return !outcome.failed().isEmpty()
                || outcome.published().stream()
                        .map(Row.class::cast)
                        .anyMatch(row -> row.isWaiting() || row.followsSkip());
    }

    /**
     * Settles an outcome and returns how many of its published events were still there. Moves the events of blocked
     * aggregates to outbox_waiting first, because publishing may unblock them at once.
     */
    public int settle(Outcome outcome, List<OutboxEvent> held, boolean history) throws SQLException {
        if (!held.isEmpty()) {
            Fragment where = dialect.inShard(sql, shard, held);
            String values = ALL + ", '" + Waiting.BLOCKED + "', NULL, 0, NULL, NULL";
            sql.update(Fragment.of(INTO_WAITING + values + " FROM outbox_event").where(where));
            dialect.delete(sql, PENDING, where);
        }
        int found = publish(outcome.published(), history);
        for (Failed failed : outcome.failed()) {
            fail(failed);
        }
        for (BlockedAggregates.Key key : unblocked) {
            queues.resume(key, blocked);
        }
        unblocked.clear();
        return found;
    }

    private int publish(Collection<Claimed> acked, boolean history) throws SQLException {
        List<Row> pending = new ArrayList<>();
        List<Row> waiting = new ArrayList<>();
        Set<BlockedAggregates.Key> pastSkip = new HashSet<>();
        Set<BlockedAggregates.Key> catchingUp = new HashSet<>();
        int found = 0;
        for (Claimed claimed : acked) {
            Row row = (Row) claimed;
            // Any later event removes the skip marker, since the direct successor may have been acked late by a relay
            // that did not know of the skip.
            if (row.followsSkip() && pastSkip.add(row.aggregate())) {
                blocked.forgetSkippedBefore(row);
            }
            if (row.afterLeftOut()) {
                found += remove(table(row), columns(row), List.of(row), history);
            } else if (row.isWaiting()) {
                waiting.add(row);
                if (CatchUpQueue.includes(row) && catchingUp.add(row.aggregate())) {
                    new CatchUpQueue(sql, shard.channel(), row.aggregate()).resume();
                }
                if (row.isOrdered() && !row.isBehindBlock() && blocked.unblock(row)) {
                    unblocked.add(row.aggregate());
                }
            } else {
                pending.add(row);
            }
        }
        String columns = ParkingChannel.parse(shard.channel()).isPresent() ? OF_FINISHED_COPY : ALL;
        return found + remove(WAITING, columns, waiting, history) + remove(PENDING, ALL, pending, history);
    }

    /** Publishes {@linkplain Row#isPlain plain} events of several locked shards in one statement, and returns how many were still there. */
    public static int publishPlain(Sql sql, Dialect dialect, List<OutboxEvent> acked, boolean history)
            throws SQLException {
        Fragment where = dialect.byIds(sql, acked);
        return history ? dialect.moveToHistory(sql, PENDING, ALL, where) : dialect.delete(sql, PENDING, where);
    }

    private int remove(String table, String columns, List<Row> events, boolean history) throws SQLException {
        if (events.isEmpty()) {
            return 0;
        }
        Fragment where = EventTable.select(sql, dialect, shard, events);
        return history ? dialect.moveToHistory(sql, table, columns, where) : dialect.delete(sql, table, where);
    }

    /** Schedules a retry of an event or quarantines it, and blocks its aggregate. */
    private void fail(Failed failed) throws SQLException {
        Row row = (Row) failed.claimed();
        if (row.isOrdered() && blocked.isHeldByAnother(row)) {
            return;
        }
        if (CatchUpQueue.includes(row) && failed.retryAfter().isEmpty()) {
            new CatchUpQueue(sql, shard.channel(), row.aggregate()).beforeQuarantine(row, failed.hold());
        }
        if (moveFailed(failed, row) && row.isOrdered() && !blocked.hasSkippedLater(row)) {
            boolean held = failed.retryAfter().isPresent() || failed.hold();
            blocked.block(row, held);
            if (!held) {
                // The skipped event's successors are published now. If a crash undid the skip, the event would be
                // published after them.
                dialect.makeDurable(sql);
                unblocked.add(row.aggregate());
            }
        }
    }

    private boolean moveFailed(Failed failed, Row row) throws SQLException {
        UUID id = row.event().id();
        boolean running = failed.kind().equals(Failed.RUNNING);
        List<@Nullable Object> failure = new ArrayList<>(List.of(
                row.attempts() + (failed.counts() ? 1 : 0),
                Texts.storable(sql, failed.kind(), MAX_KIND),
                Texts.storable(sql, failed.error(), MAX_ERROR)));
        // Reserving a running event stores no diagnosis, which would cost an extra statement for a call that may
        // succeed.
        String diagnosis = running ? "" : DiagnosisColumns.each(", %s");
        if (!running) {
            failure.addAll(diagnoses.values(row.diagnosis()));
        }
        String values = ", " + Sql.repeat("?", failure.size());
        if (failed.retryAfter().isEmpty()) {
            return quarantine(table(row), id, Fragment.of(columns(row) + values, failure.toArray()), diagnosis);
        }
        long delay = failed.retryAfter().get().toMillis();
        String reason = row.isReplay() ? Waiting.REPLAY : running ? Waiting.RUNNING : Waiting.RETRY;
        failure.addAll(0, List.of(reason, delay));
        if (row.isWaiting()) {
            String update = "UPDATE outbox_waiting SET reason = ?, available_at = " + dialect.later()
                    + ", attempts = ?, error_kind = ?, error = ?" + (running ? "" : DiagnosisColumns.each(", %s = ?"))
                    + " WHERE id = ?";
            failure.add(id);
            boolean found = sql.update(update, failure.toArray()) > 0;
            if (found && running) {
                ReplayQueue.postponeSuccessors(sql, row, delay);
            }
            return found;
        }
        String insert = intoWaiting(diagnosis) + columns(row) + ", ?, " + dialect.later() + values;
        return move(PENDING, byId(id), Fragment.of(insert, failure.toArray()), "");
    }

    /**
     * Moves an event to outbox_quarantine, and returns whether it was found. If a replayed copy is already there, the
     * event is only deleted.
     */
    private boolean quarantine(String from, UUID id, Fragment values, String diagnosis) throws SQLException {
        String insert = "INSERT INTO outbox_quarantine (" + ALL + ", attempts, error_kind, error" + diagnosis
                + ", quarantined_at) SELECT ";
        return move(
                from, byId(id), Fragment.of(insert).append(values).append(", CURRENT_TIMESTAMP"), notIn(QUARANTINE));
    }

    /** Copies those of some events that meet a condition, and deletes all the originals. Returns whether any was there. */
    private boolean move(String from, Fragment ids, Fragment insert, String and) throws SQLException {
        if (!from.equals(PENDING)) {
            // The rows are locked first: an erasure redacts errors without the shard's lock, and copying a stale row
            // would undo that.
            dialect.lockRows(sql, from, ids);
        }
        int copied = sql.update(insert.append(" FROM " + from + " e").where(ids).append(and));
        return copied + dialect.delete(sql, from, ids) > 0;
    }

    private static Fragment byId(UUID id) {
        return Fragment.of("id = ?", id);
    }

    /**
     * Moves a pending event out of outbox_event as if it had failed, provided that it is the first of its aggregate.
     *
     * @param retryAfter when to retry it; empty to quarantine it
     */
    public void withdraw(UUID id, Optional<Duration> retryAfter) throws SQLException {
        String query = "SELECT " + ALL + ", " + ClaimReader.Source.EVENTS.extra() + " FROM outbox_event WHERE id = ?"
                + " AND channel IN (SELECT channel FROM outbox_channel WHERE " + Publisher.RELAY.condition() + ")";
        List<Row> found = sql.list(new RowReader(dialect, shard), query, id);
        Row row = BlockedAggregates.UNREAD.applyTo(sql, shard, found).stream()
                .findFirst()
                .orElse(null);
        if (row != null && !row.isHeld() && !(row.isOrdered() && hasPredecessor(row.aggregate(), row.event()))) {
            fail(new Failed(row, false, "withdrawn", "An operator took it from the relay.", retryAfter, true));
        }
    }

    /**
     * Whether the aggregate has an earlier pending, ordered event. Scans the shard through the claim's index, since an
     * index by aggregate would slow down every event.
     */
    private boolean hasPredecessor(BlockedAggregates.Key key, OutboxEvent event) throws SQLException {
        String query = "SELECT 1 FROM outbox_event WHERE channel = ? AND shard = ? AND position < ?" + " AND "
                + AggregateClause.TYPE_AND_ID + " AND sequence IS NOT NULL" + dialect.limit(1);
        return sql.exists(query, shard.channel(), shard.shard(), event.position(), key.type(), key.id());
    }

    /** Makes quarantined events due now, for one of the reasons in {@link Waiting}. */
    public void requeue(List<UUID> ids, String reason) throws SQLException {
        if (ids.isEmpty()) {
            return;
        }
        String insert = intoWaiting(DiagnosisColumns.each(", %s")) + ALL
                + ", ?, CURRENT_TIMESTAMP, 0, error_kind, error" + DiagnosisColumns.each(", %s");
        move(QUARANTINE, Fragment.in("id", ids), Fragment.of(insert, reason), "");
        OperatorRetry.putFirst(sql, shard, ids);
    }

    /** Makes waiting events due, also for transactions that began earlier. Returns those that were not due yet. */
    public List<UUID> makeDue(List<UUID> ids) throws SQLException {
        return OperatorRetry.makeDue(sql, ids);
    }

    /** Resets waiting events' attempts and makes them due, as {@link #requeue} does for quarantined events. */
    public void restartAttempts(List<UUID> ids) throws SQLException {
        if (!ids.isEmpty()) {
            OperatorRetry.resetAttempts(sql, ids);
            makeDue(ids);
            OperatorRetry.putFirst(sql, shard, ids);
        }
    }

    /** Deletes events that are all quarantined, or all waiting. */
    public void discard(List<UUID> ids, EventState state) throws SQLException {
        dialect.delete(sql, state == EventState.QUARANTINED ? QUARANTINE : WAITING, Fragment.in("id", ids));
    }

    /**
     * Lets an aggregate continue without the event that blocks it, which is quarantined if it was waiting.
     *
     * @return how many events waited behind it
     */
    public Unblocked skip(AggregateKey aggregate, UUID id) throws SQLException {
        String running = "'" + Failed.RUNNING + "'";
        String failure = ", attempts, COALESCE(NULLIF(error_kind, " + running + "), 'skipped'), CASE WHEN error_kind = "
                + running + " THEN 'An operator skipped it during a call.' ELSE COALESCE(error, ?) END";
        String diagnosis = DiagnosisColumns.each(", CASE WHEN error_kind <> " + running + " THEN %s END");
        quarantine(
                WAITING,
                id,
                Fragment.of(ALL + failure + diagnosis, "An operator skipped it before it was tried."),
                DiagnosisColumns.each(", %s"));
        BlockedAggregates.Key key = new BlockedAggregates.Key(aggregate.type(), aggregate.id());
        blocked.markSkipped(key);
        // A queue that has just grown has stale statistics, and must still be read by its index.
        dialect.prepareSettlement(sql, SqlRunner.IDLE_TIMEOUT);
        return queues.resume(key, blocked);
    }

    /**
     * Schedules one copy of each given event published from {@code first} to {@code last}, unless it is in another state
     * too. Needs no shard lock. Returns the number of copies.
     */
    public static int replay(Sql sql, List<UUID> ids, Instant first, Instant last, Instant due) throws SQLException {
        // COALESCE gives the parameter a type. The upper bound on d keeps the planner from reading all later history.
        String insert = INTO_WAITING + EventColumns.OF_E + ", '" + Waiting.REPLAY
                + "', COALESCE(?, e.published_at), 0, NULL, NULL"
                + " FROM outbox_published e WHERE e.published_at >= ? AND e.published_at <= ?" + notIn(PENDING)
                + notIn(WAITING) + notIn(QUARANTINE)
                + " AND NOT EXISTS (SELECT 1 FROM outbox_published d WHERE d.id = e.id AND d.published_at >= ?"
                + " AND d.published_at < ? AND d.published_at < e.published_at)";
        return sql.update(Fragment.of(insert, due, first, last, first, last).and(Fragment.in("e.id", ids)));
    }

    private static String notIn(String table) {
        return " AND NOT EXISTS (SELECT 1 FROM " + table + " o WHERE o.id = e.id)";
    }

    private static String table(Row row) {
        return row.isWaiting() ? WAITING : PENDING;
    }

    /** The columns of a row, with the predecessor that the event was sent with: a replay must name the same one. */
    private static String columns(Row row) {
        if (!row.afterLeftOut()) {
            return ALL;
        }
        String previous = Long.toString(row.event().previousSequence().orElseThrow());
        return EventColumns.select(column -> column.equals("previous_sequence") ? previous : column);
    }
}
