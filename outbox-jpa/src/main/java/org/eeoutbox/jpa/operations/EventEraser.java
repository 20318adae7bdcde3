package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.Place.Row;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.Intent;
import org.jspecify.annotations.NullMarked;

/**
 * Deletes one event from the history, with the copies that were parked for its consumers. Clearing only its payload would
 * turn a replay of it into a tombstone.
 */
@NullMarked
record EventEraser(Transactions transactions, Audit audit, Intent intent) {

    Erasure run(UUID id) {
        EraserRole.require(transactions);
        DetachedHistory detached = DetachedHistory.find(transactions);
        return transactions.run("erase event " + id, intent.dryRun(), session -> {
            ParkedCopies copies = new ParkedCopies(session.sql());
            List<EventInfo> events = new ArrayList<>();
            Finder.anywhere(session.sql(), id).ifPresent(row -> events.add(row.info()));
            events.addAll(copies.unpublished(id.toString()));
            events.addAll(copies.published(id.toString()));
            Erasure erasure = erase(session, id, events, detached);
            boolean changed = erasure.done() || erasure.rows().containsKey(AggregateRows.HISTORY);
            String detail = (changed ? "" : Decision.NOTHING_DONE) + erasure.explanation();
            audit.about(
                    session.sql(),
                    "erase",
                    intent,
                    events.isEmpty() ? null : events.get(0).aggregate(),
                    id,
                    detail);
            return erasure;
        });
    }

    /** The locks keep a replay from copying the events meanwhile. */
    private Erasure erase(Session session, UUID id, List<EventInfo> events, DetachedHistory detached)
            throws SQLException {
        Sql sql = session.sql();
        for (String channel : events.stream()
                .map(event -> event.aggregate().channel())
                .sorted()
                .toList()) {
            session.lockAgainstOperators(channel);
        }
        // A request to reprocess may have been stored before the locks were free.
        events.addAll(new ParkedCopies(sql).unpublished(id.toString()));
        for (EventInfo event : events) {
            Optional<Row> live = Finder.live(sql, event.id());
            if (live.isPresent()) {
                return new Erasure(
                        false,
                        (event.id().equals(id) ? "Event " + id : "The parked copy " + ParkedCopies.list(List.of(event)))
                                + " is unpublished or being replayed, so nothing was erased. Repair or discard it first.",
                        Map.of(Place.of(live.get().info().state()).table(), 1L));
            }
        }
        long deleted = 0;
        for (EventInfo event : events) {
            deleted += delete(sql, AggregateRows.HISTORY, event.id());
        }
        Map<String, Long> rows = new TreeMap<>(Map.of(AggregateRows.HISTORY, deleted));
        if (detached == DetachedHistory.ERASABLE) {
            rows.put(DetachedHistory.TABLE, eraseDetached(sql, id));
        }
        rows.values().removeIf(count -> count == 0);
        if (detached == DetachedHistory.FORBIDDEN) {
            return new Erasure(false, DetachedHistory.incomplete(transactions.names()), rows);
        }
        return rows.isEmpty()
                ? new Erasure(false, "Event " + id + " is not in the outbox.", rows)
                : new Erasure(true, "Event " + id + " is erased from the history.", rows);
    }

    /** Deletes an event from the history, or from the detached one. */
    static int delete(Sql sql, String table, UUID id) throws SQLException {
        return HistoryLookUp.runIf(
                table.equals(AggregateRows.HISTORY),
                sql,
                lookUp -> lookUp.update(
                        "DELETE FROM " + table + " WHERE id = ? AND published_at >= ?", id, Finder.earliest(id)));
    }

    private static long eraseDetached(Sql sql, UUID id) throws SQLException {
        String delete = "DELETE FROM " + DetachedHistory.TABLE + " WHERE published_at >= ? AND ";
        long deleted = delete(sql, DetachedHistory.TABLE, id);
        for (String channel : new ParkedCopies(sql).channels()) {
            deleted += sql.update(
                    delete + "channel = ? AND headers LIKE ? ESCAPE '!'",
                    Finder.earliest(id),
                    channel,
                    Headers.pattern(ParkingChannel.ORIGINAL_ID, id.toString()));
        }
        return deleted;
    }
}
