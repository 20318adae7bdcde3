package org.eeoutbox.jpa.store.relay;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.jpa.dialect.ClaimReader.Source;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.EventTable;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.jpa.store.History;
import org.eeoutbox.jpa.store.RowReader;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.state.ReplayQueue;
import org.eeoutbox.jpa.store.state.Transitions;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;

/**
 * Settles acks and nacks that arrive after their claim has ended, in one transaction.
 *
 * <p>Meanwhile another relay may have sent the event, or an operator may have repaired, replayed or removed it. The database
 * may also have failed over and given the event's position to another event. So each row is read again, and an ack or nack
 * is ignored unless it is about the event as it is stored now.
 */
final class LateSettlement {

    /** Rolls back a settlement that has to be repeated under the shard's lock. */
    static final class ShardChanged extends RuntimeException {

        private static final long serialVersionUID = 1;
    }

    private final Sql sql;
    private final Dialect dialect;
    private final ShardId shard;
    private final Transitions transitions;

    // The current rows of the events that are being settled.
    private Map<UUID, Row> waiting = Map.of();
    private Map<UUID, Row> pending = Map.of();
    private Set<UUID> reserved = Set.of();

    /** The unpublished predecessors of the events that are being settled. */
    private Set<UUID> unsettled = Set.of();

    LateSettlement(Sql sql, Dialect dialect, ShardId shard) {
        this.sql = sql;
        this.dialect = dialect;
        this.shard = shard;
        this.transitions = new Transitions(sql, dialect, shard);
    }

    /**
     * Settles the acks and nacks that are still valid, and returns how many of the acked events were found. Acks of
     * pending events usually need no shard lock. An operator can then repair an event between the check of its content
     * and its removal, which a change of the shard's version reveals.
     *
     * @throws ShardChanged if the lock turns out to be needed
     */
    int settle(Outcome outcome, boolean needsLock, History.Policy policy) throws SQLException {
        dialect.prepareSettlement(sql, SqlRunner.IDLE_TIMEOUT);
        boolean history = policy.keeps(sql, shard.channel());
        boolean locked = needsLock || (history && !dialect.movesAtomically());
        if (locked) {
            transitions.lock();
        }
        long version = locked ? 0 : transitions.version();
        Outcome valid = validate(outcome);
        if (!locked && Transitions.needsLock(valid)) {
            throw new ShardChanged();
        }
        for (Row row : rows(valid, this::isReserved)) {
            ReplayQueue.resumeSuccessors(sql, row);
        }
        int settled = transitions.settle(valid, List.of(), history);
        if (!locked && transitions.version() != version) {
            throw new ShardChanged();
        }
        return settled;
    }

    /**
     * Reserves events whose calls are still running, so that no other node claims them, and returns the reserved ids.
     * Renewing a reservation changes only the event's own row, so it needs no shard lock.
     */
    Set<UUID> reserve(Collection<Failed> running, History.Policy policy) throws SQLException {
        dialect.prepareSettlement(sql, SqlRunner.IDLE_TIMEOUT);
        Outcome outcome = new Outcome(List.of(), running);
        Outcome valid = validate(outcome);
        if (!valid.failed().stream().map(Failed::claimed).allMatch(this::isReserved)) {
            transitions.lock();
            valid = validate(outcome);
        }
        transitions.settle(valid, List.of(), policy.keeps(sql, shard.channel()));
        return valid.failed().stream().map(each -> each.claimed().event().id()).collect(Collectors.toSet());
    }

    private void readCurrentRows(Outcome outcome) throws SQLException {
        pending = read(Source.EVENTS, rows(outcome, row -> !row.isWaiting() || row.isBehindBlock()));
        List<Row> others = rows(
                outcome,
                row -> row.isWaiting() || !pending.containsKey(row.event().id()));
        // Setting a reason makes EventTable.select look the rows up by id.
        waiting = read(
                Source.DUE,
                others.stream().map(row -> row.withReason(Waiting.RUNNING)).toList());
        reserved = find("outbox_waiting", waiting.keySet(), "error_kind = '" + Failed.RUNNING + "'");
        List<UUID> predecessors = rows(outcome, row -> row.after() != null).stream()
                .map(Row::after)
                .toList();
        unsettled = find("outbox_event", predecessors, "");
        unsettled.addAll(find("outbox_waiting", predecessors, "reason <> '" + Waiting.REPLAY + "'"));
    }

    private Map<UUID, Row> read(Source source, List<Row> rows) throws SQLException {
        Map<UUID, Row> current = new HashMap<>();
        if (!rows.isEmpty()) {
            Fragment query = Fragment.of(
                            "SELECT " + EventColumns.ALL + ", " + source.extra() + " FROM " + source.table())
                    .where(EventTable.select(sql, dialect, shard, rows));
            sql.list(new RowReader(dialect, shard), query)
                    .forEach(row -> current.put(row.event().id(), row));
        }
        return current;
    }

    /** The ids whose row in a table meets a condition. */
    private Set<UUID> find(String table, Collection<UUID> ids, String condition) throws SQLException {
        Set<UUID> found = new HashSet<>();
        if (!ids.isEmpty()) {
            sql.forEach(
                    row -> found.add(dialect.uuid(row, 1)),
                    Fragment.of("SELECT id FROM " + table)
                            .where(Fragment.in("id", ids))
                            .and(condition));
        }
        return found;
    }

    private static List<Row> rows(Outcome outcome, Predicate<Row> filter) {
        return Stream.concat(
                        outcome.published().stream(), outcome.failed().stream().map(Failed::claimed))
                .map(Row.class::cast)
                .filter(filter)
                .toList();
    }

    private boolean isReserved(Claimed claimed) {
        return reserved.contains(claimed.event().id());
    }

    /** Drops the acks and nacks that are out of date. */
    private Outcome validate(Outcome outcome) throws SQLException {
        readCurrentRows(outcome);
        List<Claimed> published = outcome.published().stream()
                .<Claimed>map(this::relocated)
                .filter(this::isAckCurrent)
                .toList();
        List<Failed> failed = outcome.failed().stream()
                .map(f -> new Failed(
                        relocated(f.claimed()).with(((Row) f.claimed()).diagnosis()),
                        f.counts(),
                        f.kind(),
                        f.error(),
                        f.retryAfter(),
                        f.hold()))
                .filter(this::isNackCurrent)
                .toList();
        return inOrder(new Outcome(published, failed));
    }

    /**
     * Drops the ack or nack of each event whose predecessor will be sent again, for instance after a repair. Such an
     * event must be sent again too, to stay in order.
     */
    private Outcome inOrder(Outcome outcome) {
        List<Row> rows = new ArrayList<>(rows(outcome, row -> true));
        rows.sort(Comparator.comparingLong(row -> row.event().position()));
        Set<UUID> settled = new HashSet<>();
        for (Row row : rows) {
            if (!unsettled.contains(row.after()) || settled.contains(row.after())) {
                settled.add(row.event().id());
            }
        }
        Predicate<Claimed> isSettled =
                claimed -> settled.contains(claimed.event().id());
        return new Outcome(
                outcome.published().stream().filter(isSettled).toList(),
                outcome.failed().stream()
                        .filter(f -> isSettled.test(f.claimed()))
                        .toList());
    }

    /**
     * Updates a claimed row whose event was moved when the claim ended. The event may have been reserved for a running
     * call. If it was sent from a blocked aggregate's long queue, it may have become the head of that queue, or have
     * returned to outbox_event.
     */
    private Row relocated(Claimed claimed) {
        Row then = (Row) claimed;
        Row now = waiting.get(then.event().id());
        if (now != null
                && isReserved(then)
                && isSameContent(then, now)
                && then.attempts() == now.attempts()
                && then.isReplay() == now.isReplay()) {
            return now;
        }
        if (!then.isBehindBlock()) {
            return then;
        }
        if (now == null) {
            return then.withReason(null);
        }
        if (now.isResuming() && isSameContent(then, now)) {
            return now;
        }
        // If another relay has tried the event since, the event now blocks its aggregate, and an ack must end that
        // block.
        return now.isBehindBlock() ? then : then.withReason(Waiting.RESUMING);
    }

    /**
     * Whether a late ack still applies. It does if the event's content is unchanged, even if another relay's attempt
     * has failed since.
     */
    private boolean isAckCurrent(Claimed claimed) {
        Row then = (Row) claimed;
        if (!then.isWaiting()) {
            return isStillPending(then);
        }
        Row now = waiting.get(then.event().id());
        return now != null
                && isSameContent(then, now)
                && (isUntouched(then, now) || (!now.isReplay() && !then.isReplay()));
    }

    private boolean isNackCurrent(Failed failed) {
        Row then = (Row) failed.claimed();
        if (!then.isWaiting()) {
            return isStillPending(then);
        }
        Row now = waiting.get(then.event().id());
        return now != null && isSameContent(then, now) && isUntouched(then, now);
    }

    /**
     * Whether a waiting event has been neither tried nor replayed since it was claimed. Either would give it a new due
     * time.
     */
    private static boolean isUntouched(Row then, Row now) {
        return then.attempts() == now.attempts()
                && then.reason().equals(now.reason())
                && Objects.equals(then.availableAt(), now.availableAt());
    }

    private boolean isStillPending(Row then) {
        Row now = pending.get(then.event().id());
        return now != null && isSameContent(then, now);
    }

    private static boolean isSameContent(Row then, Row now) {
        return EventTable.isSameContent(then.event().message(), now.event().message());
    }
}
