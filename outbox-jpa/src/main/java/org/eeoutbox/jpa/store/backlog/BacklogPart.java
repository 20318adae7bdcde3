package org.eeoutbox.jpa.store.backlog;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.jpa.store.backlog.JdbcBacklog.COUNTED_OF_SHARD;
import static org.eeoutbox.jpa.store.backlog.JdbcBacklog.MOST;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.eeoutbox.internal.consumer.RepeatedFailures;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Syntax;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.Nullable;

/**
 * Rows that {@link JdbcBacklog} counts together. Each count reads in the order of an index, so that the database need not
 * collect all rows first.
 */
record BacklogPart(Kind kind, String channel, int shard) {

    /** Which rows a backlog part covers, and so what the four numbers in its {@link Result} mean. */
    enum Kind {
        /** A shard of outbox_event: the events counted, their first and last position, and the shard's last position. */
        PENDING,
        /** A shard of outbox_waiting: the events that are due, those that are due later, and those without a time. */
        WAITING,
        /** A whole channel: its blocked aggregates, and its quarantined events. */
        FAILED
    }

    /**
     * The counts and times of one backlog part. All kinds of part are queried in one UNION, so they share its columns,
     * which are read by number.
     *
     * @param index of the part in its statement
     * @param numbers as the part's {@link Kind} describes them
     * @param readySince since when the part's first event could be published
     * @param requestedSince for waiting events, the time of the oldest among the {@link RequestedWaits}
     */
    record Result(
            int index,
            List<Long> numbers,
            @Nullable Instant readySince,
            Instant now,
            @Nullable Instant requestedSince) {

        static Result of(Sql sql, ResultSet row) throws SQLException {
            List<Long> numbers = List.of(row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5));
            return new Result(
                    row.getInt(1),
                    numbers,
                    sql.instant(row, 6),
                    requireNonNull(sql.instant(row, 7)),
                    sql.instant(row, 8));
        }
    }

    /** Builds the query that counts the given parts of the backlog, with one {@link Result} row for each. */
    static Fragment query(Syntax syntax, List<BacklogPart> parts) {
        return Fragment.unionAll(IntStream.range(0, parts.size())
                .mapToObj(index -> parts.get(index).query(syntax, index))
                .toList());
    }

    /**
     * Builds a query that returns, for each shard of waiting events, the earliest due time, if any, and the current
     * time.
     */
    static Fragment firstDueQuery(Syntax syntax, List<BacklogPart> parts) {
        return Fragment.unionAll(
                parts.stream().map(part -> part.firstDue(syntax)).toList());
    }

    /**
     * Builds a query that returns, for each shard with repeatedly failing events, the channel and the number of those
     * events.
     */
    static Fragment failingQuery(Syntax syntax, List<BacklogPart> parts) {
        return Fragment.unionAll(
                parts.stream().map(part -> part.failing(syntax)).toList());
    }

    /**
     * Builds the query that counts a shard's events that fail repeatedly, or that no node takes. No index covers the attempts, so only the
     * events that are due next are examined.
     */
    private Fragment failing(Syntax syntax) {
        String dueNext =
                "SELECT channel, attempts, error_kind" + byTime("IS NOT NULL") + syntax.limit(COUNTED_OF_SHARD);
        return Fragment.of(
                "SELECT channel, COUNT(*) FROM (" + dueNext + ") n WHERE attempts >= " + RepeatedFailures.ATTEMPTS
                        + " OR error_kind = '" + Failed.UNKNOWN_TYPE + "' GROUP BY channel",
                channel);
    }

    private Fragment firstDue(Syntax syntax) {
        String firstDue = "(SELECT available_at" + byTime("IS NOT NULL") + syntax.limit(1) + ") AS due_at";
        return Fragment.of(syntax.selectValues(firstDue + ", CURRENT_TIMESTAMP AS read_at"), channel);
    }

    private Fragment query(Syntax syntax, int index) {
        return switch (kind) {
            case PENDING -> Fragment.of(pending(syntax, index), channel, channel, channel);
            case WAITING -> Fragment.of(waiting(syntax, index), channel, channel, channel, channel, channel);
            case FAILED -> Fragment.of(failed(syntax, index), channel, channel);
        };
    }

    private String pending(Syntax syntax, int index) {
        String first = " FROM outbox_event WHERE channel = ? AND shard = " + shard + " ORDER BY position";
        return "SELECT " + index + ", COUNT(*), MIN(position), MAX(position), (SELECT position" + first + " DESC"
                + syntax.limit(1) + "), (SELECT occurred_at" + first + syntax.limit(1)
                + "), CURRENT_TIMESTAMP, CURRENT_TIMESTAMP FROM (SELECT position"
                + first + syntax.limit(COUNTED_OF_SHARD) + ") f";
    }

    private String waiting(Syntax syntax, int index) {
        // The due time may have passed long before the event was fired. Only the first row is read beyond the index.
        String due = "<= CURRENT_TIMESTAMP";
        String readySince = "SELECT GREATEST(available_at, occurred_at)" + byTime(due) + syntax.limit(1);
        return "SELECT " + index + ", COUNT(*), (SELECT COUNT(*) FROM " + waiting(syntax, "> CURRENT_TIMESTAMP")
                + "), (SELECT COUNT(*) FROM " + waiting(syntax, "IS NULL") + "), 0, (" + readySince
                + "), CURRENT_TIMESTAMP, (SELECT MIN(occurred_at)" + RequestedWaits.in(syntax, shard) + ") FROM "
                + waiting(syntax, due);
    }

    private String waiting(Syntax syntax, String time) {
        return "(SELECT available_at" + byTime(time) + syntax.limit(MOST) + ") n";
    }

    private String byTime(String time) {
        return " FROM outbox_waiting WHERE channel = ? AND shard = " + shard + " AND available_at " + time
                + " ORDER BY channel, shard, available_at, position";
    }

    private static String failed(Syntax syntax, int index) {
        return syntax.selectValues(index + ", (SELECT COUNT(*) FROM (SELECT held FROM outbox_blocked WHERE channel = ?"
                + " ORDER BY shard" + syntax.limit(MOST) + ") n WHERE " + syntax.asCondition("held") + "),"
                + " (SELECT COUNT(*) FROM (SELECT position FROM outbox_quarantine WHERE channel = ?"
                + " ORDER BY aggregatetype, aggregateid, position" + syntax.limit(MOST) + ") n),"
                + " 0, 0, CURRENT_TIMESTAMP, CURRENT_TIMESTAMP, CURRENT_TIMESTAMP");
    }
}
