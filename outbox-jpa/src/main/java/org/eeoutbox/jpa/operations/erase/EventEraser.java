package org.eeoutbox.jpa.operations.erase;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.eeoutbox.internal.operations.EventWords;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.EventIds;
import org.eeoutbox.jpa.operations.tables.HistoryLookUp;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.Intent;

/**
 * Deletes one event from the history, with the copies that were parked for its consumers. Clearing only its payload would
 * turn a replay of it into a tombstone.
 */
public record EventEraser(Operator operator, Intent intent) {

    public Erasure run(UUID id) {
        ErasableHistory history = ErasableHistory.of(operator);
        return operator.run("erase event " + id, intent.dryRun(), session -> {
            Copies copies = session.copies();
            List<EventInfo> events = new ArrayList<>();
            session.events().anywhere(id).ifPresent(row -> events.add(row.info()));
            events.addAll(copies.unpublished(id.toString()));
            events.addAll(copies.published(id.toString(), copies.channels()));
            Erasure erasure = erase(session, id, events, history);
            boolean changed = erasure.done() || erasure.rows().containsKey(AggregateRows.HISTORY);
            AggregateKey aggregate = events.isEmpty() ? null : events.get(0).aggregate();
            Audit.write(session, "erase", intent, new Decision(changed, erasure.explanation(), aggregate, id));
            return erasure;
        });
    }

    /** The locks keep a replay from copying the events meanwhile. */
    private Erasure erase(Session session, UUID id, List<EventInfo> events, ErasableHistory history)
            throws SQLException {
        Sql sql = session.sql();
        for (String channel : events.stream()
                .map(event -> event.aggregate().channel())
                .sorted()
                .toList()) {
            session.lockAgainstOperators(channel);
        }
        // A request to reprocess may have been stored before the locks were free.
        events.addAll(session.copies().unpublished(id.toString()));
        for (EventInfo event : events) {
            Optional<LocatedEvent> live = session.events().live(event.id());
            if (live.isPresent()) {
                return new Erasure(
                        false,
                        "Event " + id + EventWords.forConsumer(event.aggregate().channel())
                                + " is unpublished or being replayed, so nothing was erased. Repair or discard it first.",
                        Map.of(StateTable.of(live.get().info().state()).tableName(), 1L));
            }
        }
        long deleted = 0;
        for (EventInfo event : events) {
            deleted += delete(sql, AggregateRows.HISTORY, event.id());
        }
        Map<String, Long> rows = new TreeMap<>(Map.of(AggregateRows.HISTORY, deleted));
        if (history.tables().contains(ErasableHistory.DETACHED)) {
            rows.put(ErasableHistory.DETACHED, eraseDetached(sql, id));
        }
        rows.values().removeIf(count -> count == 0);
        if (history.gap().isPresent()) {
            return new Erasure(false, history.gap().get(), rows);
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
                        "DELETE FROM " + table + " WHERE id = ? AND published_at >= ?", id, EventIds.earliest(id)));
    }

    private static long eraseDetached(Sql sql, UUID id) throws SQLException {

        long deleted = delete(sql, ErasableHistory.DETACHED, id);
        for (String channel : new Copies(sql).channels()) {
            deleted += sql.update(Fragment.of(
                            "DELETE FROM " + ErasableHistory.DETACHED + " WHERE published_at >= ? AND channel = ?",
                            EventIds.earliest(id),
                            channel)
                    .and(Copies.of(id.toString())));
        }
        return deleted;
    }
}
