package org.eeoutbox.jpa.store.copies;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.jpa.store.state.CatchUpQueue;
import org.eeoutbox.operations.AggregateKey;

/**
 * Reads the queue of one aggregate's parked copies, which are its ordered, undelivered events on a consumer's parking
 * channel. Each result comes from one statement, so that a row which moves between the tables is seen in one of them.
 *
 * <p>An index by aggregate on all of outbox_event would slow down capture. PostgreSQL has a partial one for copies.
 * Elsewhere the shard's pending copies must be scanned, so the other tables are asked first, and often settle the
 * question.
 */
public record ParkedQueue(Sql sql, AggregateKey key, int shard) {

    /** The longest queue of parked copies for which a new event waits, instead of being parked behind it. */
    private static final int MAX_DRAINING = 16;

    private static final int MAX_OUTSIDE = 1_000;

    private static final String ORDERED = "sequence IS NOT NULL";

    /**
     * A condition on the channel that selects the partial index outbox_event_parked, whose predicate is the LIKE.
     * CONCAT rules out the claim's index, which the planner prefers while its statistics do not know the channel's
     * backlog.
     */
    static final String BY_INDEX = "channel LIKE '%@%' AND CONCAT(channel, '') = ?";

    private record Copy(long position, long sequence, EventOrder order) {

        static Copy of(ResultSet row) throws SQLException {
            EventOrder order = new EventOrder(Headers.fromDamagedColumn(row.getString("headers")));
            return new Copy(row.getLong("position"), row.getLong("sequence"), order);
        }
    }

    /**
     * Reads whether the aggregate has parked copies, and whether they are about to drain. An aggregate with ordered
     * events in outbox_waiting is always blocked. An unfinished {@link CatchUpQueue} holds the queue, even an empty one, and so does a {@link CatchUpHold}.
     */
    public Parking.State state() throws SQLException {
        // An aggregate with parked copies has a sequence counter, unless that was deleted, which first raises the
        // sequence floor. Without a counter, only a pending copy escapes the other queries.
        Fragment counter = Fragment.of("SELECT 'parked' FROM outbox_aggregate").where(aggregate());
        Fragment inShard =
                Fragment.of("outbox_event WHERE channel = ? AND shard = ? ORDER BY position", key.channel(), shard);
        Fragment floor = ParkedQueues.ifFloorRaised(sql, "'parked'", inShard);
        // Requests have no counter. Selecting only them here would scan a blocked aggregate's whole queue.
        Fragment waiting = ifAny("parked", Fragment.of("outbox_waiting").where(aggregate()));
        Fragment quarantined = ifAny("parked", quarantined());
        Fragment catchUp = CatchUpHold.select("'held'", key.channel());
        List<String> rows =
                sql.strings(Fragment.unionAll(List.of(held(), catchUp, counter, floor, waiting, quarantined)));
        if (rows.contains("parked") && !rows.contains("held")) {
            rows = readUnblocked();
        }
        if (rows.isEmpty()) {
            return Parking.State.EMPTY;
        }
        String paused = "SELECT 1 FROM outbox_channel WHERE channel = ? AND paused_since IS NOT NULL";
        return rows.contains("held") || rows.size() > MAX_DRAINING || sql.exists(paused, key.channel())
                ? Parking.State.HELD
                : Parking.State.DRAINING;
    }

    /** Returns "pending" for each of the first copies, and "held" for a catch-up or for a block that has just begun. */
    private List<String> readUnblocked() throws SQLException {
        Fragment pending = Fragment.of("SELECT 'pending' FROM ")
                .append(pending(isIndexed(), ORDERED))
                .append(sql.syntax().limit(MAX_DRAINING + 1));
        List<Fragment> selects = new ArrayList<>(List.of(held(), pending.parenthesized()));
        for (String requests : CatchUpQueue.CANDIDATES) {
            selects.add(ifAny("request", Fragment.of(requests).and(aggregate())));
        }
        List<String> rows = new ArrayList<>(sql.strings(Fragment.unionAll(selects)));
        if (rows.removeIf("request"::equals) && firstMissed().isPresent()) {
            rows.add("held");
        }
        return rows;
    }

    /** The ORDER BY makes the planner use the index by aggregate. */
    private Fragment ifAny(String label, Fragment rows) {
        return ParkedQueues.ifAny(sql, label, rows.append(" ORDER BY position"));
    }

    /** Returns the sequence of the first event that a catch-up has yet to deliver for the aggregate. */
    public Optional<Long> firstMissed() throws SQLException {
        return new CatchUpQueue(sql, key.channel(), new BlockedAggregates.Key(key.type(), key.id()))
                .firstAwaited(Long.MAX_VALUE);
    }

    /**
     * Whether the aggregate has parked copies of scheduled events that have not failed yet. Such copies are delayed
     * rows outside the queue, which the relay keeps in order until they fail.
     */
    public boolean hasScheduled() throws SQLException {
        String untried = "sequence IS NULL AND attempts = 0 AND reason IN ('" + Waiting.DELAYED + "', '"
                + Waiting.RUNNING + "')";
        Fragment query = Fragment.of("SELECT 'scheduled' FROM ").append(waiting(untried));
        return !sql.strings(query.append(sql.syntax().limit(1))).isEmpty();
    }

    public List<EventOrder> first(int copies) throws SQLException {
        return orders(first(Map.of(), copies));
    }

    /**
     * Reads the queue's first copies that have the given headers. Without the index, the waiting and quarantined copies
     * limit the scan of outbox_event if there are enough of them. The limit is dropped if they have moved meanwhile.
     */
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

    /**
     * Whether an event precedes the last parked copy that was numbered by the same sequence counter of the producer.
     */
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

    /**
     * Returns parked copies that precede an event in its producer's sequence. Examines only the queue's first copy from
     * that sequence, and the unordered copies.
     */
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

    /**
     * Whether the partial index of parked copies covers this channel. The index recognises a parking channel by its
     * separator, which a truncated name may have lost.
     */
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

    /**
     * Selects the aggregate's waiting copies, and the quarantined copy that blocks it. Any other quarantined copy was
     * skipped, and has left the queue.
     */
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
