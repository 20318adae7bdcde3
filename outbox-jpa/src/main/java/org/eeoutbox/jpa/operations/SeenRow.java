package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.jspecify.annotations.NullMarked;

/**
 * The row of an event or of a parked copy, with what a view needs besides.
 *
 * @param headers those of a copy, which say what it is a copy of; none for other events. They must not reach a viewer
 * @param heldAt the event that blocked its aggregate when the row was read
 * @param heldSequence that event's sequence
 */
@NullMarked
record SeenRow(EventInfo info, Map<String, String> headers, Optional<UUID> heldAt, long heldSequence) {

    /** Selects the copies among the events {@code e}. A name that was cut to length may have lost its separator. */
    static final String IS_COPY = "(e.channel LIKE '%@%' OR e.channel LIKE '%~________')";

    private static final String BLOCK = " FROM outbox_blocked b WHERE b.channel = e.channel"
            + " AND b.aggregatetype = e.aggregatetype AND b.aggregateid = e.aggregateid AND b.held = ";

    /** The block comes from the same statement, or an event that has just been unblocked would seem to be skipped. */
    static List<SeenRow> read(Lookup lookup, Place place, Conditions conditions, int newest) throws SQLException {
        Sql sql = lookup.sql();
        boolean live = place != Place.PUBLISHED;
        String held = BLOCK + sql.syntax().literal(true);
        String more = ", CASE WHEN " + IS_COPY + " THEN e.headers END AS copy_headers"
                + (live
                        ? ", (SELECT b.event_id" + held + ") AS held_at, (SELECT b.sequence" + held
                                + ") AS held_sequence"
                        : "");
        return lookup.list(
                place.table(),
                row -> {
                    boolean blocked = live && row.getObject("held_at") != null;
                    return new SeenRow(
                            place.row(sql, row).info(),
                            Headers.fromDamagedColumn(row.getString("copy_headers")),
                            blocked ? Optional.of(sql.syntax().uuid(row, row.findColumn("held_at"))) : Optional.empty(),
                            blocked ? row.getLong("held_sequence") : 0);
                },
                place.selectWith(sql.syntax(), more) + conditions.where() + " ORDER BY e.position DESC"
                        + sql.syntax().limit(newest),
                conditions.parameters());
    }

    UUID id() {
        return info.id();
    }

    String channel() {
        return info.aggregate().channel();
    }

    AggregateRef aggregate() {
        return new AggregateRef(info.aggregate().type(), info.plainAggregateId(), info.tenant());
    }

    boolean isCopy() {
        return ParkingChannel.parse(channel()).isPresent();
    }

    boolean isPublished() {
        return info.state() == EventState.PUBLISHED;
    }

    boolean isReplay() {
        return info.waiting()
                .filter(waiting -> waiting.reason().equals(Waiting.REPLAY))
                .isPresent();
    }

    /** Quarantined, and no longer in its aggregate's way. */
    boolean isSkipped() {
        return info.state() == EventState.QUARANTINED
                && info.sequence().isPresent()
                && !heldAt.equals(Optional.of(id()));
    }

    Optional<UUID> blockedBy() {
        boolean queued = info.state() != EventState.QUARANTINED && !isReplay();
        return heldAt.filter(blocker -> queued && info.sequence().orElse(0) > heldSequence);
    }

    /** The id under which a copy's event was received. */
    Optional<String> originalId() {
        return Optional.ofNullable(headers.get(ParkingChannel.ORIGINAL_ID));
    }

    /** How the inbox identifies a copy's event; empty if it cannot. */
    Optional<ReceivedEvent> received() {
        try {
            return ReceivedEvent.ofCloudEvent(name -> headers.get("ce." + name));
        } catch (OutboxMessageException e) {
            return Optional.empty();
        }
    }

    /** Where its producer has placed a copy's event. */
    Optional<Position> origin() {
        return new EventOrder(headers).position();
    }

    /** When a copy's event was fired. */
    Optional<Instant> originalTime() {
        try {
            return Optional.ofNullable(headers.get("ce.time"))
                    .map(text -> OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Whether it is an operator's request to process an event again. */
    boolean isRequest() {
        return ReprocessRequest.isMarked(headers);
    }

    /** Whether a copy only keeps its aggregate's order, since its consumer has no method for the event. */
    boolean isPlaceholder() {
        return !headers.containsKey(ParkingChannel.METHOD)
                && (headers.containsKey("outbox.taken-by") || headers.containsKey("outbox.unknown-to"));
    }
}
