package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.operations.EventInfo;

/** What one consumer's parked events, the audit and the inbox show of some published events. */
final class ConsumerTraces {

    private final Set<String> received = new HashSet<>();
    private final Set<String> discarded = new HashSet<>();

    /** The lowest parked sequence, by aggregate type and id. */
    private final Map<List<String>, Long> firstParked = new HashMap<>();

    /** Reads the parked events first, since one leaves its table only once it has an inbox key or an audit entry. The events are in the order of their publication. */
    ConsumerTraces(Sql sql, String channel, String consumer, List<LocatedEvent> rows) throws SQLException {
        List<EventInfo> events = rows.stream().map(LocatedEvent::info).toList();
        String ownChannel = Parking.channel(channel, consumer);
        List<UUID> ids = events.stream().map(EventInfo::id).toList();
        List<String> keys = ids.stream().map(UUID::toString).toList();
        readParked(sql, ownChannel, rows);

        Fragment discards = Fragment.of("action = 'discard' AND (done IS NULL OR done = ?)", true);
        discarded.addAll(sql.strings(Fragment.of("SELECT origin_id FROM outbox_audit")
                .where(discards.and("channel = ?", ownChannel).and(Fragment.in("origin_id", keys)))));
        // A published event's replay may have been discarded for all consumers.
        discarded.addAll(sql.list(
                row -> sql.uuid(row, "event_id").toString(),
                Fragment.of("SELECT event_id FROM outbox_audit")
                        .where(discards.and("at >= ?", events.get(0).since()).and(Fragment.in("event_id", ids)))));

        received.addAll(sql.strings(Fragment.of("SELECT event_id FROM outbox_inbox WHERE consumer = ?", consumer)
                .and(Fragment.in("event_id", keys))));
    }

    /** Reads all tables in one statement, so that a row which a relay moves between them is not overlooked. */
    private void readParked(Sql sql, String ownChannel, List<LocatedEvent> rows) throws SQLException {
        Set<String> ids = new HashSet<>();
        long firstPosition = Long.MAX_VALUE;
        for (LocatedEvent row : rows) {
            ids.add(row.aggregate().id());
            firstPosition = Math.min(firstPosition, row.position());
        }
        // A catch-up's request has its event's position, so this leaves out those of the earlier pages.
        Fragment condition = Fragment.of("channel = ?", ownChannel)
                .and(Fragment.in("aggregateid", ids))
                .and("(format <> " + ReprocessRequest.CATCH_UP_FORMAT + " OR position >= ?)", firstPosition);
        Fragment query = Fragment.join(
                " UNION ALL ",
                StateTable.LIVE.stream()
                        .map(table -> Fragment.of(
                                        "SELECT aggregatetype, aggregateid, headers FROM " + table.tableName())
                                .where(condition))
                        .toList());
        sql.forEach(
                row -> {
                    List<String> aggregate = List.of(row.getString("aggregatetype"), row.getString("aggregateid"));
                    Map<String, String> headers = Headers.fromDamagedColumn(row.getString("headers"));
                    received.add(headers.getOrDefault(ParkingChannel.ORIGINAL_ID, ""));
                    if (!ReprocessRequest.isMarked(headers)) {
                        new EventOrder(headers)
                                .position()
                                .ifPresent(origin -> firstParked.merge(aggregate, origin.sequence(), Math::min));
                    }
                },
                query.text(),
                query.parameters());
    }

    /** Whether the consumer has processed an event, or has it among its parked ones. */
    boolean hasReceived(EventInfo event) {
        return received.contains(event.id().toString());
    }

    boolean wasDiscarded(EventInfo event) {
        return discarded.contains(event.id().toString());
    }

    boolean followsParkedEvent(EventInfo event) {
        Long first = firstParked.get(
                List.of(event.aggregate().type(), event.aggregate().id()));
        return first != null && first < event.sequence().orElse(0);
    }
}
