package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eeoutbox.jpa.dialect.ClaimReader.Source;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Where;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;

/**
 * Answers that come when the claim has ended. Meanwhile another relay may have tried an event, and an
 * operator may have repaired it or sent it once more; then the answer is about something else. One that is not there any
 * more needs no answer: it was published, or an operator has to decide about it.
 *
 * <p>And the database may have failed over to a server that had not heard of an event yet, and has given its position to
 * another one.
 */
final class LateAnswers {

    private static final String READ = "SELECT " + EventColumns.ALL + ", ";

    private final Map<UUID, Row> waiting = new HashMap<>();
    private final Map<UUID, Row> pending = new HashMap<>();

    private final Set<UUID> reserved = new HashSet<>();

    /** The predecessors of the answered events that are still to be published. */
    private final Set<UUID> unsettled = new HashSet<>();

    LateAnswers(Sql sql, Dialect dialect, ShardId shard, Outcome outcome) throws SQLException {

        read(sql, dialect, shard, Source.EVENTS, rows(outcome, row -> !row.isWaiting() || row.isParked()), pending);
        List<Row> others = rows(
                outcome,
                row -> row.isWaiting() || !pending.containsKey(row.event().id()));
        // With a reason they are looked up by id.
        read(
                sql,
                dialect,
                shard,
                Source.DUE,
                others.stream().map(row -> row.withReason(Waiting.RUNNING)).toList(),
                waiting);
        if (!waiting.isEmpty()) {
            Where where = Where.in("id", waiting.keySet());
            String query =
                    "SELECT id FROM outbox_waiting" + where.text() + " AND error_kind = '" + Failed.RUNNING + "'";
            reserved.addAll(sql.list(row -> dialect.uuid(row, 1), query, where.parameters()));
        }
        List<UUID> predecessors = rows(outcome, row -> row.after() != null).stream()
                .map(Row::after)
                .toList();
        if (!predecessors.isEmpty()) {
            Where where = Where.in("id", predecessors);
            Sql.Mapper<UUID> id = row -> dialect.uuid(row, 1);
            String ordered = " AND reason <> '" + Waiting.REPLAY + "'";
            unsettled.addAll(sql.list(id, "SELECT id FROM outbox_event" + where.text(), where.parameters()));
            unsettled.addAll(
                    sql.list(id, "SELECT id FROM outbox_waiting" + where.text() + ordered, where.parameters()));
        }
    }

    private static void read(
            Sql sql, Dialect dialect, ShardId shard, Source source, List<Row> rows, Map<UUID, Row> into)
            throws SQLException {
        if (!rows.isEmpty()) {
            Where where = EventTable.select(sql, dialect, shard, rows);
            Sql.Mapper<Row> mapper = new RowReader(dialect, shard);
            sql.list(mapper, READ + source.extra() + " FROM " + source.table() + where.text(), where.parameters())
                    .forEach(row -> into.put(row.event().id(), row));
        }
    }

    private static List<Row> rows(Outcome outcome, Predicate<Row> filter) {
        return Stream.concat(
                        outcome.published().stream(), outcome.failed().stream().map(Failed::claimed))
                .map(Row.class::cast)
                .filter(filter)
                .toList();
    }

    boolean isReserved(Failed failed) {
        return reserved.contains(failed.claimed().event().id());
    }

    /** Makes the replays due that have waited for a reserved one among these answers. */
    void resumeReplays(Sql sql, Outcome valid) throws SQLException {
        for (Row row : rows(valid, each -> reserved.contains(each.event().id()))) {
            ReplayQueue.resumeSuccessors(sql, row);
        }
    }

    /** The answers that are about what is there now. */
    Outcome valid(Outcome outcome) {
        List<Claimed> published = outcome.published().stream()
                .map(this::relocated)
                .filter(this::hasLeft)
                .toList();
        List<Failed> failed = outcome.failed().stream()
                .map(f -> new Failed(
                        relocated(f.claimed()).withStackTrace(((Row) f.claimed()).stackTrace()),
                        f.counts(),
                        f.kind(),
                        f.error(),
                        f.retryAfter(),
                        f.hold()))
                .filter(this::isLastTry)
                .toList();
        return inOrder(new Outcome(published, failed));
    }

    /** An event whose predecessor will be sent again, for instance after a repair, must follow it again. */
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
     * When its claim ended, an event may have been reserved. One that was sent from a long queue became the first of it, or
     * returned to outbox_event.
     */
    private Claimed relocated(Claimed claimed) {
        Row then = (Row) claimed;
        Row now = waiting.get(then.event().id());
        if (reserved.contains(then.event().id())
                && isSameContent(then, now)
                && then.attempts() == now.attempts()
                && then.isReplay() == now.isReplay()) {
            return now;
        }
        if (!then.isParked()) {
            return then;
        }
        if (now == null) {
            return then.withReason(null);
        }
        if (now.isResuming() && isSameContent(then, now)) {
            return now;
        }
        // Another relay may have tried it since. Then it blocks its aggregate, and an ack must unblock that.
        return now.isParked() ? then : then.withReason(Waiting.RESUMING);
    }

    /** Whether the broker has what is to be sent, also if others have failed to send it since. */
    private boolean hasLeft(Claimed claimed) {
        Row then = (Row) claimed;
        if (!then.isWaiting()) {
            return isStillPending(then);
        }
        Row now = waiting.get(then.event().id());
        return now != null
                && isSameContent(then, now)
                && (isUntouched(then, now) || !now.isReplay() && !then.isReplay());
    }

    private boolean isLastTry(Failed failed) {
        Row then = (Row) failed.claimed();
        if (!then.isWaiting()) {
            return isStillPending(then);
        }
        Row now = waiting.get(then.event().id());
        return now != null && isSameContent(then, now) && isUntouched(then, now);
    }

    /** Whoever tries an event, or sends it once more, gives it another time. */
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
