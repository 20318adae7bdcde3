package org.eeoutbox.jpa.store;

import static org.eeoutbox.jpa.store.JdbcBacklog.COUNTED_OF_SHARD;
import static org.eeoutbox.jpa.store.JdbcBacklog.MOST;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.jpa.jdbc.Syntax;
import org.jspecify.annotations.NullMarked;

/**
 * Rows that {@link JdbcBacklog} counts together. Each count reads in the order of an index, so that the database need not
 * collect all rows first.
 */
@NullMarked
record BacklogPart(Kind kind, String channel, int shard) {

    /** What the four numbers of a part's row mean. */
    enum Kind {
        /** A shard of outbox_event: the events counted, their first and last position, and the shard's last position. */
        PENDING(3),
        /** A shard of outbox_waiting: the events that are due, those that are due later, and those without a time. */
        WAITING(5),
        /** A whole channel: its blocked aggregates, and its quarantined events. */
        FAILED(2);

        /** How often the query takes the channel. */
        final int parameters;

        Kind(int parameters) {
            this.parameters = parameters;
        }
    }

    /**
     * One row per part: its index in the list, four numbers, since when its first event is ready, the current time, and for
     * waiting events the time of the oldest among the {@link RequestedWaits}.
     */
    static String query(Syntax syntax, List<BacklogPart> parts) {
        return IntStream.range(0, parts.size())
                .mapToObj(index -> parts.get(index).query(syntax, index))
                .collect(Collectors.joining(" UNION ALL "));
    }

    /** One row per part of waiting events: its first due time, if any, and the current time. Each takes its channel once. */
    static String firstDueQuery(Syntax syntax, List<BacklogPart> parts) {
        return parts.stream()
                .map(part -> syntax.selectValues(
                        "(SELECT available_at" + part.byTime("IS NOT NULL") + syntax.limit(1) + "), CURRENT_TIMESTAMP"))
                .collect(Collectors.joining(" UNION ALL "));
    }

    private String query(Syntax syntax, int index) {
        return switch (kind) {
            case PENDING -> pending(syntax, index);
            case WAITING -> waiting(syntax, index);
            case FAILED -> failed(syntax, index);
        };
    }

    private String pending(Syntax syntax, int index) {
        String of = " FROM outbox_event WHERE channel = ? AND shard = " + shard;
        String first = of + " ORDER BY position";
        return "SELECT " + index + ", COUNT(*), MIN(position), MAX(position), (SELECT MAX(position)" + of
                + "), (SELECT occurred_at" + first + syntax.limit(1)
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
