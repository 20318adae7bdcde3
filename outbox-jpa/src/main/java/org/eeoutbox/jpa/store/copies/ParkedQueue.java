package org.eeoutbox.jpa.store.copies;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.AggregateKey;

/**
 * Reads one aggregate's ordered, undelivered copies on a consumer's channel. Each answer comes from one statement, so that a
 * row which moves between the tables is seen in one of them.
 *
 * <p>An index by aggregate on all of outbox_event would slow down capture. PostgreSQL has a partial one for copies. Elsewhere
 * the shard's pending copies must be scanned, so the other tables are asked first, and often settle the question.
 */
public record ParkedQueue(Sql sql, AggregateKey key, int shard) {

    /** A longer queue is not worth waiting for. */
    private static final int MAX_DRAINING = 16;

    private static final int MAX_OUTSIDE = 1_000;

    private static final String ORDERED = "sequence IS NOT NULL";

    /**
     * The first condition is that of outbox_event_parked. CONCAT rules out the claim's index, which the planner prefers while
     * its statistics do not know the channel's backlog.
     */
    static final String BY_INDEX = "channel LIKE '%@%' AND CONCAT(channel, '') = ?";

    private record Copy(long position, long sequence, EventOrder order) {

        static Copy of(ResultSet row) throws SQLException {
            EventOrder order = new EventOrder(Headers.fromDamagedColumn(row.getString("headers")));
            return new Copy(row.getLong("position"), row.getLong("sequence"), order);
        }
    }

    /** Ordered events that wait are always behind a block, so outbox_waiting need not be read. */
    public Parking.State state() throws SQLException {
        // Parking creates a counter, and one with unpublished events is deleted only after the floor has been raised.
        Fragment counter = Fragment.of("SELECT 'parked' FROM outbox_aggregate").where(aggregate());
        Fragment floor =
                Fragment.of("SELECT 'parked' FROM outbox_schema WHERE version < 0 AND applied_at > ?", Instant.EPOCH);
        List<String> rows = sql.strings(Fragment.unionAll(List.of(held(), counter, floor)));
        if (rows.contains("parked") && !rows.contains("held")) {
            Fragment pending = Fragment.of("SELECT 'pending' FROM ")
                    .append(pending(isIndexed(), ORDERED))
                    .append(sql.syntax().limit(MAX_DRAINING + 1));
            rows = sql.strings(Fragment.unionAll(List.of(held(), pending.parenthesized())));
        }
        if (rows.isEmpty()) {
            return Parking.State.EMPTY;
        }
        String paused = "SELECT 1 FROM outbox_channel WHERE channel = ? AND paused_since IS NOT NULL";
        return rows.contains("held") || rows.size() > MAX_DRAINING || sql.exists(paused, key.channel())
                ? Parking.State.HELD
                : Parking.State.DRAINING;
    }

    /** Scheduled events are outside the queue. Their copies are delayed rows, which the relay keeps in order until they fail. */
    public boolean hasScheduled() throws SQLException {
        String untried = "sequence IS NULL AND attempts = 0 AND reason IN ('" + Waiting.DELAYED + "', '"
                + Waiting.RUNNING + "')";
        Fragment query = Fragment.of("SELECT 'scheduled' FROM ").append(waiting(untried));
        return !sql.strings(query.append(sql.syntax().limit(1))).isEmpty();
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
            Fragment before = pending(false, ORDERED).and("position <= ?", bound);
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
        Fragment query =
                Fragment.of("SELECT last_sequence FROM outbox_aggregate").where(aggregate());
        return sql.list(row -> row.getLong(1), query).contains(copy.sequence());
    }

    /** The copies that precede an event, among the queue's first from its counter and those outside the queue. */
    List<EventOrder> earlierThan(EventOrder event) throws SQLException {
        String unordered = "sequence IS NULL";
        List<Fragment> outside = List.of(
                pending(isIndexed(), unordered),
                waiting(unordered),
                quarantined().and(unordered));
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

    private Fragment pending(boolean indexed, String condition) {
        String path = indexed ? BY_INDEX : "shard = " + shard + " AND channel = ?";
        return Fragment.of("outbox_event WHERE " + path, key.channel())
                .and(AggregateClause.of(key.type(), key.id()))
                .and(condition);
    }

    private Fragment waiting(String condition) {
        return Fragment.of("outbox_waiting")
                .where(aggregate())
                .and("reason <> '" + Waiting.REPLAY + "'")
                .and(condition);
    }

    private Fragment quarantined() {
        return Fragment.of("outbox_quarantine").where(aggregate());
    }

    /** A quarantined copy that does not block its aggregate was skipped. */
    private List<Fragment> behindBlock() {
        return List.of(
                waiting(ORDERED),
                quarantined().and("id IN ").append(block("event_id").parenthesized()));
    }

    private List<Fragment> queue(Fragment pending) {
        return Stream.concat(Stream.of(pending), behindBlock().stream()).toList();
    }

    private List<Copy> read(List<Fragment> tables, Map<String, String> having, String order) throws SQLException {
        Fragment headers = Fragment.EMPTY;
        for (Map.Entry<String, String> header : having.entrySet()) {
            headers = headers.and("headers LIKE ? ESCAPE '!'", Headers.pattern(header.getKey(), header.getValue()));
        }
        List<Fragment> selects = new ArrayList<>();
        for (Fragment table : tables) {
            selects.add(Fragment.of("SELECT position, sequence, headers FROM ")
                    .append(table)
                    .and(headers)
                    .append(order)
                    .parenthesized());
        }
        return sql.list(Copy::of, Fragment.unionAll(selects).append(order));
    }

    private static List<EventOrder> orders(List<Copy> copies) {
        return copies.stream().map(Copy::order).toList();
    }

    private Fragment held() {
        return block("'held'");
    }

    private Fragment block(String column) {
        return Fragment.of("SELECT " + column + " FROM outbox_blocked")
                .where(aggregate())
                .and("held = " + sql.syntax().literal(true));
    }

    private Fragment aggregate() {
        return AggregateClause.of(key.channel(), key.type(), key.id());
    }
}
