package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.Place.Row;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventPage;
import org.eeoutbox.operations.Page;
import org.jspecify.annotations.NullMarked;

/** Lists the events that were stored for a later time, in the order in which they are due. */
@NullMarked
final class ScheduledQuery {

    private record Cursor(Instant due, UUID id) {}

    private final Conditions conditions;
    private final Paging paging;

    ScheduledQuery(EventCriteria criteria, Paging paging, Optional<String> from) {
        this.paging = paging;
        this.conditions = Conditions.of(criteria)
                .and("e.reason IN (?, ?) AND e.available_at IS NOT NULL", Waiting.SCHEDULED, Waiting.DELAYED);
        from.map(text -> Paging.parse(
                        text, parts -> new Cursor(Paging.time(parts.get(0)), UUID.fromString(parts.get(1)))))
                .ifPresent(last -> conditions.and(
                        "(e.available_at > ? OR e.available_at = ? AND e.id > ?)", last.due(), last.due(), last.id()));
    }

    EventPage read(Sql sql) throws SQLException {
        List<Row> rows = sql.list(
                row -> Place.WAITING.row(sql, row),
                Place.WAITING.selectList(sql.syntax()) + conditions.where() + " ORDER BY e.available_at, e.id"
                        + sql.syntax().limit(paging.rowsToRead()),
                conditions.parameters());
        Page<EventInfo> page = paging.page(rows, Row::info, row -> cursor(row.info()));
        return new EventPage(page.items(), page.next());
    }

    private static String cursor(EventInfo event) {
        return event.waiting().flatMap(EventInfo.Waiting::until).orElseThrow() + "/" + event.id();
    }
}
