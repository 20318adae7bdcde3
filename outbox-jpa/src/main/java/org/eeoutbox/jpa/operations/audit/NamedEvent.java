package org.eeoutbox.jpa.operations.audit;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.operations.EventWords;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventInfo;

/**
 * A row as the subject of a decision's sentence. Operators read the event's own id, its type and its aggregate. The audit's
 * sentence leaves the aggregate out, since that may be personal data and has its own columns.
 *
 * @param headers those of a parked copy; empty for any other event
 */
public record NamedEvent(EventInfo row, Map<String, String> headers) {

    public static NamedEvent read(Session session, EventInfo row) throws SQLException {
        return new NamedEvent(row, Copies.isCopy(row) ? session.events().headers(row.id()) : Map.of());
    }

    /** Names rows that are still where they were read, with one statement for each table that has copies among them. */
    public static List<NamedEvent> readAll(Session session, List<EventInfo> rows) throws SQLException {
        Map<UUID, Map<String, String>> headers = new HashMap<>();
        for (StateTable table : StateTable.LIVE) {
            List<UUID> copies = rows.stream()
                    .filter(row -> row.state() == table.state() && Copies.isCopy(row))
                    .map(EventInfo::id)
                    .toList();
            session.events().headers(table, copies).forEach(headers::putIfAbsent);
        }
        return rows.stream()
                .map(row -> new NamedEvent(row, headers.getOrDefault(row.id(), Map.of())))
                .toList();
    }

    /** The id of a row's event, as far as the audit may store it. */
    public static String auditedId(Session session, AggregateKey aggregate, UUID row) throws SQLException {
        return Audit.originId(session, aggregate, row).orElse(row.toString());
    }

    /** Such as "Event 01a2… (order.placed of order 548)". */
    public String name() {
        return "Event "
                + headers.getOrDefault(ParkingChannel.ORIGINAL_ID, row.id().toString()) + " (" + EventWords.title(row)
                + ")";
    }

    /** The predicate completes the sentence, as in "will be retried now." */
    public Decision done(String predicate) {
        return decision(/* done= */ true, predicate);
    }

    public Decision rejected(String predicate) {
        return decision(/* done= */ false, predicate);
    }

    private Decision decision(boolean done, String predicate) {
        String rest = EventWords.forConsumer(row.aggregate().channel()) + " " + predicate;
        Optional<String> origin = Audit.originId(headers, row.aggregate());
        String id = origin.orElse(row.id().toString());
        return new Decision(done, "Event " + id + rest, row.aggregate(), row.id())
                .shownAs(name() + rest)
                .withOrigin(origin);
    }
}
