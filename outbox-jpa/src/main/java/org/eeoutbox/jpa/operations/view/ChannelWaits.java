package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.internal.consumer.RepeatedFailures;
import org.eeoutbox.internal.relay.CallReport;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.EventReader;
import org.eeoutbox.jpa.operations.tables.Scans;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.store.backlog.RequestedWaits;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.Nullable;

/**
 * Why a channel's events wait, judged by the first ones that have a due time and are not late. An open circuit breaker leaves its
 * events late, but each probe gives one a new due time.
 *
 * @param byKind the events of each error kind, with the oldest as the example
 * @param failing the events that keep failing, with the one that has the most attempts
 * @param calls the gravest report of a node that has reserved an event; null if none has
 */
record ChannelWaits(
        Map<String, Events> byKind,
        @Nullable Events failing,
        @Nullable CallReport calls) {

    static final ChannelWaits NONE = new ChannelWaits(Map.of(), null, null);

    private static final int MAX_REPORTS = 1_000;

    /** A number of events, and one of them. */
    record Events(long count, EventInfo example) {
        EventInfo.Failure failure() {
            return example.failure().orElseThrow();
        }
    }

    static ChannelWaits read(Sql sql, Instant now, String channel, int shards) throws SQLException {
        String due = " FROM outbox_waiting WHERE channel = ? AND shard IN ("
                + IntStream.range(0, shards).mapToObj(Integer::toString).collect(Collectors.joining(","))
                + ") AND available_at >= ?";
        Fragment rows = Fragment.of(
                " FROM (SELECT id, error_kind, attempts, occurred_at" + due
                        + sql.syntax().limit(Scans.CAP) + ") w WHERE error_kind IS NOT NULL",
                channel,
                now.minus(OverviewQuery.MAX_LAG));
        Map<String, Events> byKind = new HashMap<>();
        for (String kind : sql.list(
                row -> row.getString(1),
                Fragment.of("SELECT DISTINCT error_kind").append(rows))) {
            events(sql, rows, Fragment.of(" AND error_kind = ?", kind), "occurred_at")
                    .ifPresent(events -> byKind.put(kind, events));
        }
        if (byKind.isEmpty()) {
            return NONE;
        }
        Fragment repeated =
                Fragment.of(" AND attempts >= ? AND error_kind <> ?", RepeatedFailures.ATTEMPTS, Failed.UNKNOWN_TYPE);
        return new ChannelWaits(
                byKind,
                events(sql, rows, repeated, "attempts DESC").orElse(null),
                byKind.containsKey(Failed.RUNNING) ? gravestReport(sql, Fragment.of(due, channel, now)) : null);
    }

    private static Optional<Events> events(Sql sql, Fragment rows, Fragment condition, String order)
            throws SQLException {
        Optional<Map.Entry<UUID, Long>> first = sql.first(
                row -> Map.entry(sql.uuid(row, "id"), row.getLong("total")),
                Fragment.of("SELECT id, COUNT(*) OVER () AS total")
                        .append(rows)
                        .append(condition)
                        .append(" ORDER BY " + order + sql.syntax().limit(1)));
        if (first.isEmpty()) {
            return Optional.empty();
        }
        // The event may have been retried since, so the condition is checked again.
        return new EventReader(sql)
                .first(
                        StateTable.WAITING,
                        Fragment.of("e.id = ?", first.get().getKey()).append(condition),
                        "")
                .map(row -> new Events(first.get().getValue(), row.info()));
    }

    /** A reservation that has become due was left by a node that has died, so its report no longer holds. */
    private static @Nullable CallReport gravestReport(Sql sql, Fragment notYetDue) throws SQLException {
        Fragment query = Fragment.of("SELECT error")
                .append(notYetDue)
                .append(
                        " AND error_kind = ? AND error IS NOT NULL"
                                + sql.syntax().limit(MAX_REPORTS),
                        Failed.RUNNING);
        return sql.list(row -> CallReport.parse(row.getString(1)), query).stream()
                .max(Comparator.comparing((CallReport report) -> report.stopped() != null)
                        .thenComparing(CallReport::elapsed))
                .orElse(null);
    }

    /** The events with the commonest exception. The outbox's own error kinds are in lower case. */
    @Nullable
    Events commonestFailure() {
        return byKind.values().stream()
                .filter(events -> isException(events.failure().kind()))
                .max(Comparator.comparingLong(Events::count))
                .orElse(byKind.get(ChannelFacts.FIRST_CALL_FAILED));
    }

    /** The number of events that wait after an exception, or for a circuit breaker. */
    long failed() {
        return byKind.entrySet().stream()
                .filter(each -> isException(each.getKey()) || each.getKey().equals(RequestedWaits.CIRCUIT_OPEN))
                .mapToLong(each -> each.getValue().count())
                .sum();
    }

    static boolean isException(String kind) {
        return kind.chars().anyMatch(Character::isUpperCase);
    }
}
