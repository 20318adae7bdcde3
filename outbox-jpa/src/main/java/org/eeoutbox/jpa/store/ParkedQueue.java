package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Where;
import org.eeoutbox.operations.AggregateKey;
import org.jspecify.annotations.NullMarked;

/**
 * Reads one aggregate's ordered, undelivered copies on a consumer's channel. Each query is one statement, so that a row which
 * moves between the tables is seen in one of them.
 */
@NullMarked
public record ParkedQueue(Sql sql, AggregateKey key, int shard) {

    /** A longer queue is not worth waiting for. */
    private static final int MAX_DRAINING = 16;

    private static final int MAX_OUTSIDE = 1_000;

    private static final String AGGREGATE = "channel = ? AND aggregatetype = ? AND aggregateid = ?";

    /** Ordered events that wait are always behind a block, so outbox_waiting need not be read. */
    public Parking.State state() throws SQLException {
        String query = "SELECT 'held' FROM " + block() + " UNION ALL (SELECT 'pending' FROM outbox_event WHERE "
                + AGGREGATE + " AND sequence IS NOT NULL AND shard = ?"
                + sql.syntax().limit(MAX_DRAINING + 1) + ")";
        List<String> rows =
                sql.strings(query, key.channel(), key.type(), key.id(), key.channel(), key.type(), key.id(), shard);
        if (rows.isEmpty()) {
            return Parking.State.EMPTY;
        }
        String paused = "SELECT 1 FROM outbox_channel WHERE channel = ? AND paused_since IS NOT NULL";
        return rows.contains("held") || rows.size() > MAX_DRAINING || sql.exists(paused, key.channel())
                ? Parking.State.HELD
                : Parking.State.DRAINING;
    }

    public List<EventOrder> first(int copies) throws SQLException {
        return queued(Map.of(), "", copies);
    }

    /** Whether an event precedes the last copy from its counter. */
    public boolean hasLater(EventOrder event) throws SQLException {
        return queued(event.counter(), " DESC", 1).stream().anyMatch(event::precedes);
    }

    /** The copies that precede an event, among the queue's first from its counter and those outside the queue. */
    List<EventOrder> earlierThan(EventOrder event) throws SQLException {
        Where unordered = new Where("sequence IS NULL", List.of());
        return Stream.concat(
                        queued(event.counter(), "", 1).stream(),
                        read(
                                unordered,
                                unordered,
                                event.counter(),
                                " ORDER BY position" + sql.syntax().limit(MAX_OUTSIDE))
                                .stream())
                .filter(copy -> copy.precedes(event))
                .toList();
    }

    /** A quarantined copy that does not block its aggregate was skipped. */
    private List<EventOrder> queued(Map<String, String> having, String direction, int copies) throws SQLException {
        return read(
                new Where("sequence IS NOT NULL", List.of()),
                new Where("id IN (SELECT event_id FROM " + block() + ")", aggregate()),
                having,
                " ORDER BY position" + direction + sql.syntax().limit(copies));
    }

    private List<EventOrder> read(Where active, Where quarantined, Map<String, String> having, String order)
            throws SQLException {
        List<Where> tables = List.of(
                new Where("outbox_event WHERE shard = " + shard + " AND " + active.text(), active.values()),
                new Where(
                        "outbox_waiting WHERE reason <> '" + Waiting.REPLAY + "' AND " + active.text(),
                        active.values()),
                new Where("outbox_quarantine WHERE " + quarantined.text(), quarantined.values()));
        List<Object> parameters = new ArrayList<>();
        for (Where table : tables) {
            parameters.addAll(table.values());
            parameters.addAll(aggregate());
            having.forEach((name, value) -> parameters.add(Headers.pattern(name, value)));
        }
        String condition = " AND " + AGGREGATE + " AND headers LIKE ? ESCAPE '!'".repeat(having.size());
        String query = tables.stream()
                .map(table -> "(SELECT position, headers FROM " + table.text() + condition + order + ")")
                .collect(Collectors.joining(" UNION ALL ", "", order));
        return sql.list(
                row -> new EventOrder(Headers.fromDamagedColumn(row.getString(2))), query, parameters.toArray());
    }

    private String block() {
        return "outbox_blocked WHERE " + AGGREGATE + " AND held = "
                + sql.syntax().literal(true);
    }

    private List<String> aggregate() {
        return List.of(key.channel(), key.type(), key.id());
    }
}
