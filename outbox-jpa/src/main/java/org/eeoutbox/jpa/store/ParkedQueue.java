package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.time.Instant;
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
 * Reads one aggregate's ordered, undelivered copies on a consumer's channel. Each answer comes from one statement, so that a
 * row which moves between the tables is seen in one of them.
 *
 * <p>An index by aggregate on all of outbox_event would slow down capture. PostgreSQL has a partial one for copies. Elsewhere
 * the shard's pending copies must be scanned, so the other tables are asked first, and often settle the question.
 */
@NullMarked
public record ParkedQueue(Sql sql, AggregateKey key, int shard) {

    /** A longer queue is not worth waiting for. */
    private static final int MAX_DRAINING = 16;

    private static final int MAX_OUTSIDE = 1_000;

    private static final String AGGREGATE = "channel = ? AND aggregatetype = ? AND aggregateid = ?";
    private static final String ORDERED = "sequence IS NOT NULL";
    private static final String COUNTER = " FROM outbox_aggregate WHERE " + AGGREGATE;

    /**
     * The first condition is that of outbox_event_parked. CONCAT rules out the claim's index, which the planner prefers while
     * its statistics do not know the channel's backlog.
     */
    static final String BY_INDEX = "channel LIKE '%@%' AND CONCAT(channel, '') = ?";

    private record Copy(long position, long sequence, EventOrder order) {}

    /** Ordered events that wait are always behind a block, so outbox_waiting need not be read. */
    public Parking.State state() throws SQLException {
        // Parking creates a counter, and one with unpublished events is deleted only after the floor has been raised.
        Where known = join(
                " UNION ALL ",
                held(),
                new Where("SELECT 'parked'" + COUNTER, aggregate()),
                new Where(
                        "SELECT 'parked' FROM outbox_schema WHERE version < 0 AND applied_at > ?",
                        List.of(Instant.EPOCH)));
        List<String> rows = sql.strings(known.text(), known.parameters());
        if (rows.contains("parked") && !rows.contains("held")) {
            Where pending = pending(isIndexed(), ORDERED);
            String limit = sql.syntax().limit(MAX_DRAINING + 1);
            Where queue = join(
                    " UNION ALL ",
                    held(),
                    new Where("(SELECT 'pending' FROM " + pending.text() + limit + ")", pending.values()));
            rows = sql.strings(queue.text(), queue.parameters());
        }
        if (rows.isEmpty()) {
            return Parking.State.EMPTY;
        }
        String paused = "SELECT 1 FROM outbox_channel WHERE channel = ? AND paused_since IS NOT NULL";
        return rows.contains("held") || rows.size() > MAX_DRAINING || sql.exists(paused, key.channel())
                ? Parking.State.HELD
                : Parking.State.DRAINING;
    }

    public List<EventOrder> first(int copies) throws SQLException {
        return orders(first(Map.of(), copies));
    }

    /** If the other tables have enough copies, only pending ones before those matter, unless they have moved meanwhile. */
    private List<Copy> first(Map<String, String> having, int copies) throws SQLException {
        String order = " ORDER BY position" + sql.syntax().limit(copies);
        boolean indexed = isIndexed();
        List<Copy> behindBlock = indexed ? List.of() : read(behindBlock(), having, order);
        if (behindBlock.size() == copies) {
            long bound = behindBlock.get(copies - 1).position();
            Where before = join(" AND ", pending(false, ORDERED), new Where("position <= ?", List.of(bound)));
            List<Copy> first = read(queue(before), having, order);
            if (first.size() == copies && first.get(copies - 1).position() <= bound) {
                return first;
            }
        }
        return read(queue(pending(indexed, ORDERED)), having, order);
    }

    /** Whether an event precedes the last copy from its counter. */
    public boolean hasLater(EventOrder event) throws SQLException {
        String order = " ORDER BY position DESC" + sql.syntax().limit(1);
        boolean indexed = isIndexed();
        List<Copy> last = indexed ? List.of() : read(behindBlock(), event.counter(), order);
        if (last.isEmpty() || !isNewest(last.get(0))) {
            last = read(queue(pending(indexed, ORDERED)), event.counter(), order);
        }
        return orders(last).stream().anyMatch(event::precedes);
    }

    private boolean isNewest(Copy copy) throws SQLException {
        return sql.list(
                        row -> row.getLong(1),
                        "SELECT last_sequence" + COUNTER,
                        aggregate().toArray())
                .contains(copy.sequence());
    }

    /** The copies that precede an event, among the queue's first from its counter and those outside the queue. */
    List<EventOrder> earlierThan(EventOrder event) throws SQLException {
        String unordered = "sequence IS NULL";
        List<Where> outside = List.of(
                pending(isIndexed(), unordered), waiting(unordered), quarantined(new Where(unordered, List.of())));
        String order = " ORDER BY position" + sql.syntax().limit(MAX_OUTSIDE);
        return Stream.concat(first(event.counter(), 1).stream(), read(outside, event.counter(), order).stream())
                .map(Copy::order)
                .filter(copy -> copy.precedes(event))
                .toList();
    }

    /** A name that was cut to length may have lost the separator, by which the index knows a consumer's channel. */
    private boolean isIndexed() throws SQLException {
        return isIndexed(sql, key.channel());
    }

    static boolean isIndexed(Sql sql, String channel) throws SQLException {
        return channel.indexOf(Parking.SEPARATOR) >= 0 && sql.syntax().indexesParkedCopies(sql);
    }

    private Where pending(boolean indexed, String condition) {
        String path = indexed ? BY_INDEX : "shard = " + shard + " AND channel = ?";
        return new Where(
                "outbox_event WHERE " + path + " AND aggregatetype = ? AND aggregateid = ? AND " + condition,
                aggregate());
    }

    private Where waiting(String condition) {
        return new Where(
                "outbox_waiting WHERE " + AGGREGATE + " AND reason <> '" + Waiting.REPLAY + "' AND " + condition,
                aggregate());
    }

    private Where quarantined(Where condition) {
        return join(" AND ", new Where("outbox_quarantine WHERE " + AGGREGATE, aggregate()), condition);
    }

    /** A quarantined copy that does not block its aggregate was skipped. */
    private List<Where> behindBlock() {
        return List.of(waiting(ORDERED), quarantined(new Where("id IN (SELECT event_id" + block() + ")", aggregate())));
    }

    private List<Where> queue(Where pending) {
        return Stream.concat(Stream.of(pending), behindBlock().stream()).toList();
    }

    private List<Copy> read(List<Where> tables, Map<String, String> having, String order) throws SQLException {
        List<Object> parameters = new ArrayList<>();
        for (Where table : tables) {
            parameters.addAll(table.values());
            having.forEach((name, value) -> parameters.add(Headers.pattern(name, value)));
        }
        String condition = " AND headers LIKE ? ESCAPE '!'".repeat(having.size());
        String query = tables.stream()
                .map(table -> "(SELECT position, sequence, headers FROM " + table.text() + condition + order + ")")
                .collect(Collectors.joining(" UNION ALL ", "", order));
        Sql.Mapper<Copy> mapper = row ->
                new Copy(row.getLong(1), row.getLong(2), new EventOrder(Headers.fromDamagedColumn(row.getString(3))));
        return sql.list(mapper, query, parameters.toArray());
    }

    private static List<EventOrder> orders(List<Copy> copies) {
        return copies.stream().map(Copy::order).toList();
    }

    static Where join(String separator, Where... parts) {
        return new Where(
                Stream.of(parts).map(Where::text).collect(Collectors.joining(separator)),
                Stream.of(parts).<Object>flatMap(part -> part.values().stream()).toList());
    }

    private Where held() {
        return new Where("SELECT 'held'" + block(), aggregate());
    }

    private String block() {
        return " FROM outbox_blocked WHERE " + AGGREGATE + " AND held = "
                + sql.syntax().literal(true);
    }

    private List<String> aggregate() {
        return List.of(key.channel(), key.type(), key.id());
    }
}
