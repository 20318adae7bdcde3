package org.eeoutbox.jpa.operations.tables;

import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;

/** The order in which an {@link EventQuery} reads its events, and the cursor with which it continues. */
enum RowOrder {
    /** The history can have an id twice. */
    PUBLICATION("e.published_at, e.position"),
    DUE("e.available_at, e.id"),
    SEQUENCE("e.position, e.id"),
    OCCURRENCE("e.occurred_at, e.position, e.id"),
    QUARANTINE("e.quarantined_at, e.position, e.id"),
    ID("e.id");

    final String columns;

    RowOrder(String columns) {
        this.columns = columns;
    }

    /** A bulk action reads every page, so it needs an order that an index has. */
    static RowOrder ofBulk(EventCriteria criteria) {
        if (criteria.state() == EventState.PUBLISHED) {
            return PUBLICATION;
        }
        return criteria.isScheduled() ? DUE : ID;
    }

    /** A parked event's id is a hash. The other ids ascend with time, which spares a channel's backlog the sorting. */
    static RowOrder ofList(EventCriteria criteria) {
        RowOrder indexed = ofBulk(criteria);
        if (indexed != ID) {
            return indexed;
        }
        if (criteria.aggregateId().isPresent()) {
            return SEQUENCE;
        }
        if (criteria.state() == EventState.QUARANTINED) {
            return QUARANTINE;
        }
        boolean parked = criteria.consumer().isPresent()
                || criteria.channel().flatMap(ParkingChannel::parse).isPresent();
        return parked || criteria.state() == EventState.WAITING ? OCCURRENCE : ID;
    }

    Cursor cursor(LocatedEvent row) {
        return switch (this) {
            case PUBLICATION -> Cursor.of(row.info().since(), row.position());
            case DUE ->
                Cursor.of(row.info().waiting().flatMap(EventInfo.Waiting::until).orElseThrow(), row.id());
            case SEQUENCE -> Cursor.of(row.position(), row.id());
            case OCCURRENCE, QUARANTINE -> Cursor.of(row.info().since(), row.position(), row.id());
            case ID -> Cursor.of(row.id());
        };
    }

    Fragment after(Cursor last) {
        return switch (this) {
            // An index on the time alone can serve the first condition.
            case PUBLICATION ->
                Fragment.of(
                        "e.published_at >= ? AND (e.published_at, e.position) > (?, ?)",
                        last.time(0),
                        last.time(0),
                        last.number(1));
            case DUE ->
                Fragment.of(
                        "(e.available_at > ? OR e.available_at = ? AND e.id > ?)",
                        last.time(0),
                        last.time(0),
                        last.uuid(1));
            case SEQUENCE -> Fragment.of("(" + columns + ") > (?, ?)", last.number(0), last.uuid(1));
            case OCCURRENCE, QUARANTINE ->
                Fragment.of("(" + columns + ") > (?, ?, ?)", last.time(0), last.number(1), last.uuid(2));
            case ID -> Fragment.of("e.id > ?", last.uuid(0));
        };
    }
}
