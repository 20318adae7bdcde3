package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.Blocks;
import org.eeoutbox.jpa.operations.tables.Cursor;
import org.eeoutbox.jpa.operations.tables.EventReader;
import org.eeoutbox.jpa.operations.tables.HistoryLookUp;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Paging;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Page;
import org.eeoutbox.operations.Timeline;

/**
 * Merges one aggregate's rows from the four event tables, by descending position. Replays share a position, so state,
 * time and id break ties. Only the database compares ids, since each product orders them differently.
 */
public record TimelineQuery(AggregateKey aggregate, Paging paging, Optional<Cursor> from) {

    public Timeline read(Session session) throws SQLException {
        Sql sql = session.sql();
        List<LocatedEvent> rows = new ArrayList<>();
        for (EventState state : EventState.values()) {
            rows.addAll(HistoryLookUp.runIf(state == EventState.PUBLISHED, sql, lookUp -> newest(lookUp, state)));
        }
        // The sort is stable, so ties stay as they were read.
        rows.sort(Comparator.comparingLong(LocatedEvent::position).reversed());
        Optional<EventDetails.Block> block = Blocks.of(sql, aggregate);
        Optional<LocatedEvent> blocker = block.isPresent() && block.get().held()
                ? session.events().live(block.get().eventId())
                : Optional.empty();
        Page<EventInfo> page = paging.page(
                rows,
                LocatedEvent::info,
                row -> Cursor.of(row.position(), row.info().state(), row.info().since(), row.id()));
        return new Timeline(page, block, blocker.map(LocatedEvent::info));
    }

    /** Finds the page's positions first: an index has their order, so that only one page of rows is sorted. */
    private List<LocatedEvent> newest(Sql sql, EventState state) throws SQLException {
        StateTable table = StateTable.of(state);
        Fragment condition = Fragment.of(
                        "e.channel = ? AND e.aggregatetype = ? AND e.aggregateid = ?",
                        aggregate.channel(),
                        aggregate.type(),
                        aggregate.id())
                .and(from.map(last -> after(last, state)).orElse(Fragment.EMPTY));
        List<Long> positions = sql.list(
                row -> row.getLong("position"),
                Fragment.of("SELECT e.position FROM " + table.tableName() + " e")
                        .where(condition)
                        .append(" ORDER BY e.position DESC" + sql.syntax().limit(paging.rowsToRead())));
        if (positions.isEmpty()) {
            return List.of();
        }
        Fragment ofPage = condition.and("e.position >= ?", positions.get(positions.size() - 1));
        String order = "e.position DESC, e." + table.since() + " DESC, e.id DESC";
        return new EventReader(sql).list(table, ofPage, order, paging.rowsToRead());
    }

    private static Fragment after(Cursor last, EventState state) {
        long position = last.number(0);
        EventState lastState = last.part(1, EventState::valueOf);
        Fragment condition =
                Fragment.of(state.compareTo(lastState) < 0 ? "e.position < ?" : "e.position <= ?", position);
        if (state != lastState) {
            return condition;
        }
        String time = "e." + StateTable.of(state).since();
        return condition.and(
                "(e.position < ? OR " + time + " < ? OR (" + time + " = ? AND e.id < ?))",
                position,
                last.time(2),
                last.time(2),
                last.uuid(3));
    }
}
