package org.eeoutbox.jpa.operations.tables;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventPage;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Page;

/** The events that match an operator's criteria, in the order in which they are listed, from a cursor on. */
public record EventQuery(EventCriteria criteria, Fragment condition) {

    public static EventQuery of(EventCriteria criteria) {
        String since = "e." + StateTable.of(criteria.state()).since();
        Optional<String> storedId = criteria.aggregateId().map(id -> new QualifiedId(criteria.tenant(), id).stored());
        Fragment condition = Fragment.EMPTY
                .andIfPresent(TenantRows.ID_MATCHES, criteria.tenant().map(TenantRows::idsOf))
                .andIfPresent("e.channel = ?", criteria.channel())
                .andIfPresent("e.aggregatetype = ?", criteria.aggregateType())
                .andIfPresent("e.aggregateid = ?", storedId)
                .andIfPresent("e.type = ?", criteria.type())
                .andIfPresent("e.id = ?", criteria.id())
                .andIfPresent("e.error_kind = ?", criteria.errorKind())
                .andIfPresent(since + " >= ?", criteria.from())
                .andIfPresent(since + " < ?", criteria.until());
        if (criteria.isScheduled()) {
            condition = condition.and(
                    "e.reason IN (?, ?) AND e.available_at IS NOT NULL", Waiting.SCHEDULED, Waiting.DELAYED);
        }
        return new EventQuery(criteria, condition);
    }

    public EventQuery and(String text, Object... values) {
        return new EventQuery(criteria, condition.and(text, values));
    }

    /** Reads the page that follows a cursor, or the first one. */
    public EventPage page(Operator operator, Paging paging, Optional<String> from) {
        List<EventRow> rows = from.map(this::after).orElse(this).read(operator, paging.rowsToRead());
        Page<EventInfo> page = paging.page(rows, EventRow::info, this::cursor);
        return new EventPage(page.items(), page.next());
    }

    /** Passes on all events, in pages that are not empty. No transaction is open while the action runs. */
    public void forEachPage(Operator operator, int size, Consumer<List<EventRow>> action) {
        List<EventRow> page = read(operator, size);
        while (!page.isEmpty()) {
            action.accept(page);
            page = page.size() < size
                    ? List.of()
                    : after(cursor(page.get(size - 1))).read(operator, size);
        }
    }

    private List<EventRow> read(Operator operator, int limit) {
        boolean byKey = criteria.id().isPresent() || criteria.aggregateId().isPresent();
        return operator.run(
                criteria.isScheduled() ? "find scheduled events" : "find events",
                session -> HistoryLookUp.runIf(
                        isHistory() && byKey,
                        session.sql(),
                        sql -> session.events().list(StateTable.of(criteria.state()), condition, order(), limit)));
    }

    private boolean isHistory() {
        return criteria.state() == EventState.PUBLISHED;
    }

    /** The history can have an id twice, so it is ordered by time. */
    private String order() {
        if (isHistory()) {
            return "e.published_at, e.position";
        }
        return criteria.isScheduled() ? "e.available_at, e.id" : "e.id";
    }

    private Cursor cursor(EventRow row) {
        if (isHistory()) {
            return Cursor.of(row.info().since(), row.position());
        }
        if (criteria.isScheduled()) {
            return Cursor.of(
                    row.info().waiting().flatMap(EventInfo.Waiting::until).orElseThrow(), row.id());
        }
        return Cursor.of(row.id());
    }

    private EventQuery after(String cursor) {
        return after(new Cursor(cursor));
    }

    private EventQuery after(Cursor last) {
        if (isHistory()) {
            // An index on the time alone can serve the first condition.
            return and(
                    "e.published_at >= ? AND (e.published_at, e.position) > (?, ?)",
                    last.time(0),
                    last.time(0),
                    last.number(1));
        }
        if (criteria.isScheduled()) {
            return and(
                    "(e.available_at > ? OR e.available_at = ? AND e.id > ?)",
                    last.time(0),
                    last.time(0),
                    last.uuid(1));
        }
        return and("e.id > ?", last.uuid(0));
    }
}
