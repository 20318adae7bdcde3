package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.Place.Row;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Timeline;
import org.jspecify.annotations.NullMarked;

/**
 * Merges one aggregate's rows from the four event tables, by descending position. Replays share a position, so state,
 * time and id break ties. Only the database compares ids, since each product orders them differently.
 */
@NullMarked
final class TimelineQuery {

    private record Cursor(long position, EventState state, Instant since, UUID id) {

        static Cursor parse(List<String> parts) {
            return new Cursor(
                    Long.parseLong(parts.get(0)),
                    EventState.valueOf(parts.get(1)),
                    Paging.time(parts.get(2)),
                    UUID.fromString(parts.get(3)));
        }

        static String after(Row row) {
            EventInfo event = row.info();
            return row.position() + "/" + event.state() + "/" + event.since() + "/" + event.id();
        }

        void restrict(Conditions conditions, EventState table) {
            conditions.and(table.compareTo(state) < 0 ? "e.position < ?" : "e.position <= ?", position);
            if (table == state) {
                String time = "e." + Place.of(state).since();
                conditions.and(
                        "(e.position < ? OR " + time + " < ? OR (" + time + " = ? AND e.id < ?))",
                        position,
                        since,
                        since,
                        id);
            }
        }
    }

    private final AggregateKey aggregate;
    private final Paging paging;
    private final Optional<Cursor> cursor;

    TimelineQuery(AggregateKey aggregate, Paging paging, Optional<String> from) {
        this.aggregate = aggregate;
        this.paging = paging;
        this.cursor = from.map(text -> Paging.parse(text, Cursor::parse));
    }

    Timeline read(Session session) throws SQLException {
        Sql sql = session.sql();
        List<Row> rows = new ArrayList<>();
        for (EventState state : EventState.values()) {
            rows.addAll(HistoryLookUp.runIf(state == EventState.PUBLISHED, sql, lookUp -> newest(lookUp, state)));
        }
        // The sort is stable, so ties stay as they were read.
        rows.sort(Comparator.comparingLong(Row::position).reversed());
        Optional<EventDetails.Block> block = Blocks.of(sql, aggregate);
        Optional<Row> blocker = block.isPresent() && block.get().held()
                ? Finder.live(sql, block.get().eventId())
                : Optional.empty();
        return new Timeline(paging.page(rows, Row::info, Cursor::after), block, blocker.map(Row::info));
    }

    /** Finds the page's positions first: an index has their order, so that only one page of rows is sorted. */
    private List<Row> newest(Sql sql, EventState state) throws SQLException {
        Place place = Place.of(state);
        Conditions conditions = Conditions.of(EventCriteria.in(state)
                .channel(aggregate.channel())
                .aggregateType(aggregate.type())
                .aggregateId(aggregate.id()));
        cursor.ifPresent(after -> after.restrict(conditions, state));
        String limit = sql.syntax().limit(paging.rowsToRead());
        List<Long> positions = sql.list(
                row -> row.getLong(1),
                "SELECT e.position FROM " + place.table() + " e" + conditions.where() + " ORDER BY e.position DESC"
                        + limit,
                conditions.parameters());
        if (positions.isEmpty()) {
            return List.of();
        }
        conditions.and("e.position >= ?", positions.get(positions.size() - 1));
        return sql.list(
                row -> place.row(sql, row),
                place.selectList(sql.syntax()) + conditions.where() + " ORDER BY e.position DESC, e." + place.since()
                        + " DESC, e.id DESC" + limit,
                conditions.parameters());
    }
}
