package org.eeoutbox.jpa.store.state;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.eeoutbox.internal.consumer.Sequences;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.BlockedAggregates.Block;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/**
 * Deletes events from any place in their aggregates' queues, and closes the gaps. For one transaction that holds the
 * shard's lock.
 *
 * <p>A stored successor is linked to the deleted event's predecessor. An event that is fired later gets that link from
 * a skip marker in outbox_blocked. A marker is only possible at the head of a queue: a relay assumes that events before
 * a marker have been published, and would not block their aggregate if they failed.
 *
 * <p>outbox_event has no index by aggregate, so each query here covers all aggregates of the transaction.
 */
public final class QueueRemoval {

    private static final String PENDING = "outbox_event";
    private static final String WAITING = "outbox_waiting";
    private static final String QUARANTINE = "outbox_quarantine";
    private static final String PREVIOUS = "COALESCE(e.previous_sequence, e.sequence - 1)";

    /**
     * The result of deleting events from their queues.
     *
     * @param deleted the ids of the deleted events, without those that a late ack has published meanwhile
     * @param gaps the number of aggregates that have lost their newest event and still have an earlier one
     */
    public record Result(Set<UUID> deleted, int gaps) {}

    /** An event's sequence and predecessor in its aggregate's queue, and the table that has its row. */
    private record Link(String table, UUID id, BlockedAggregates.Key key, long sequence, long previous) {}

    /**
     * The first and last sequence that remain in an aggregate's queue, and whether any of those events will survive the
     * whole operation.
     */
    private record Rest(long first, long last, boolean stays) {

        static final Rest EMPTY = new Rest(Long.MAX_VALUE, 0, false);

        Rest plus(Rest other) {
            return new Rest(Math.min(first, other.first), Math.max(last, other.last), stays || other.stays);
        }
    }

    private final Sql sql;
    private final Dialect dialect;
    private final ShardId shard;
    private final BlockedTable blocked;
    private final BlockedQueues queues;

    /** Each aggregate's deleted events by sequence, with the nearest predecessor that was not deleted. */
    private final Map<BlockedAggregates.Key, NavigableMap<Long, Link>> removed = new LinkedHashMap<>();

    public QueueRemoval(Sql sql, Dialect dialect, ShardId shard) {
        this.sql = sql;
        this.dialect = dialect;
        this.shard = shard;
        this.blocked = new BlockedTable(sql, shard);
        this.queues = new BlockedQueues(sql, dialect, shard);
    }

    /**
     * Deletes the given events and relinks their successors. May be called only once per instance.
     *
     * @param selection an SQL condition on the alias {@code e} that matches all events which the operation deletes, in
     *     this transaction or in others
     */
    public Result remove(List<EventInfo> events, Fragment selection) throws SQLException {
        // A sudden backlog outdates the planner's statistics, and rows must still be found by their indexes.
        dialect.prepareSettlement(sql, SqlRunner.IDLE_TIMEOUT);
        List<Link> links =
                links(Fragment.in("e.id", events.stream().map(EventInfo::id).toList()));
        Set<UUID> deleted = new HashSet<>();
        for (EventInfo event : events) {
            if (delete(table(event), event.id())) {
                deleted.add(event.id());
            }
        }
        links.removeIf(link -> !deleted.contains(link.id()));
        if (links.isEmpty()) {
            return new Result(deleted, 0);
        }
        blocked.announce();
        Map<BlockedAggregates.Key, Block> blocks =
                BlockedAggregates.UNREAD.among(sql, shard, links.stream().map(Link::key));
        links.forEach(link -> noteRemoved(link, blocks.get(link.key())));
        // The remaining events are read before relinking, so that a successor which commits in between is relinked, and
        // at worst counted as a gap.
        Map<BlockedAggregates.Key, Rest> rests = rests(selection);
        Set<BlockedAggregates.Key> closed = new HashSet<>();
        int gaps = 0;
        for (Map.Entry<BlockedAggregates.Key, NavigableMap<Long, Link>> queue : removed.entrySet()) {
            Rest rest = rests.getOrDefault(queue.getKey(), Rest.EMPTY);
            boolean marked = skipHead(queue.getValue().headMap(rest.first(), false), blocks.get(queue.getKey()));
            if (marked
                    && (rest.equals(Rest.EMPTY)
                            || rest.first() == queue.getValue().lastKey() + 1)) {
                closed.add(queue.getKey());
            }
            if (rest.stays() && rest.last() < queue.getValue().lastKey()) {
                gaps++;
            }
        }
        // A skip marker supplies the predecessor of the event that directly follows it, so most rows need no rewrite.
        removed.keySet().removeAll(closed);
        if (!removed.isEmpty()) {
            relinkSuccessors();
        }
        return new Result(deleted, gaps);
    }

    private void noteRemoved(Link link, @Nullable Block block) {
        NavigableMap<Long, Link> queue = removed.computeIfAbsent(link.key(), key -> new TreeMap<>());
        long previous = link.previous();
        Link before = queue.get(previous);
        if (before != null) {
            previous = before.previous();
        } else if (block != null
                && (block.sequence() == link.sequence() || block.isLeftOutBefore(link.sequence(), previous))) {
            previous = block.previousSequence();
        }
        queue.put(link.sequence(), new Link(link.table(), link.id(), link.key(), link.sequence(), previous));
    }

    /**
     * Records the events that were deleted from the head of a queue as skipped, and unblocks the aggregate if one of
     * them blocked it. Returns whether a skip marker was written.
     */
    private boolean skipHead(NavigableMap<Long, Link> head, @Nullable Block block) throws SQLException {
        if (head.isEmpty()) {
            return false;
        }
        Link last = head.lastEntry().getValue();
        boolean unblocks = block != null && block.held() && head.containsKey(block.sequence());
        boolean marks = block == null || unblocks || (!block.held() && block.sequence() < last.sequence());
        if (marks) {
            blocked.replace(last.key(), last.id(), new Block(false, last.sequence(), last.previous()));
        }
        if (unblocks) {
            queues.resume(last.key(), blocked);
        }
        return marks;
    }

    private void relinkSuccessors() throws SQLException {
        List<Fragment> ofEach = new ArrayList<>();
        removed.forEach((key, queue) ->
                ofEach.add(AggregateClause.of(key.type(), key.id()).and(Fragment.in(PREVIOUS, queue.keySet()))));
        for (Link successor :
                links(aggregateIds().and(Fragment.join(" OR ", ofEach).parenthesized()))) {
            Link gone = requireNonNull(removed.get(successor.key())).get(successor.previous());
            if (gone != null) {
                setPrevious(successor, gone.previous());
            }
        }
    }

    private void setPrevious(Link event, long previous) throws SQLException {
        if (!event.table().equals(PENDING)) {
            sql.update("UPDATE " + event.table() + " SET previous_sequence = ? WHERE id = ?", previous, event.id());
            return;
        }
        // The operator's role may not update outbox_event, so the row is moved to outbox_waiting and back.
        String all = EventColumns.ALL;
        String changed =
                EventColumns.select(column -> column.equals("previous_sequence") ? Long.toString(previous) : column);
        sql.update(
                "INSERT INTO outbox_waiting (" + all + ", reason) SELECT " + changed + ", '" + Waiting.BLOCKED
                        + "' FROM outbox_event WHERE id = ?",
                event.id());
        if (delete(PENDING, event.id())) {
            sql.update(
                    "INSERT INTO outbox_event (" + all + ") SELECT " + all + " FROM outbox_waiting WHERE id = ?",
                    event.id());
        }
        delete(WAITING, event.id());
    }

    /** The queued events that meet a condition, by sequence. */
    private List<Link> links(Fragment condition) throws SQLException {
        List<Link> links = new ArrayList<>();
        for (String table : UnpublishedEvents.TABLES) {
            sql.forEach(
                    row -> {
                        long sequence = row.getLong("sequence");
                        long stored = row.getLong("previous_sequence");
                        long previous = row.wasNull() ? Sequences.predecessor(sequence) : stored;
                        links.add(new Link(
                                table, sql.uuid(row, "id"), BlockedAggregates.Key.of(row), sequence, previous));
                    },
                    Fragment.of("SELECT id, aggregatetype, aggregateid, sequence, previous_sequence")
                            .append(queued(table))
                            .and(condition));
        }
        links.sort(Comparator.comparingLong(Link::sequence));
        return links;
    }

    private Map<BlockedAggregates.Key, Rest> rests(Fragment selection) throws SQLException {
        Map<BlockedAggregates.Key, Rest> rests = new HashMap<>();
        for (String table : UnpublishedEvents.TABLES) {
            sql.forEach(
                    row -> rests.merge(
                            BlockedAggregates.Key.of(row),
                            new Rest(row.getLong(3), row.getLong(4), row.getInt(5) > 0),
                            Rest::plus),
                    Fragment.of("SELECT aggregatetype, aggregateid, MIN(sequence), MAX(sequence), MAX(CASE WHEN ")
                            .append(selection)
                            .append(" THEN 0 ELSE 1 END)")
                            .append(queued(table))
                            .and(aggregateIds())
                            .append(" GROUP BY aggregatetype, aggregateid"));
        }
        return rests;
    }

    private Fragment aggregateIds() {
        return Fragment.in(
                "e.aggregateid",
                removed.keySet().stream().map(BlockedAggregates.Key::id).toList());
    }

    /** The FROM and WHERE clauses for a table's queued events. Unordered, replayed and skipped ones are in no queue. */
    private Fragment queued(String table) {
        Fragment ordered = Fragment.of(
                " FROM " + table + " e WHERE e.channel = ? AND e.shard = ? AND e.sequence IS NOT NULL",
                shard.channel(),
                shard.shard());
        return switch (table) {
            case WAITING -> ordered.and("e.reason <> ?", Waiting.REPLAY);
            case QUARANTINE ->
                ordered.and("e.id = (SELECT b.event_id FROM outbox_blocked b WHERE b.channel = e.channel"
                        + " AND b.aggregatetype = e.aggregatetype AND b.aggregateid = e.aggregateid AND b.held = "
                        + sql.syntax().literal(true) + ")");
            default -> ordered;
        };
    }

    private boolean delete(String table, UUID id) throws SQLException {
        return dialect.delete(sql, table, Fragment.of("id = ?", id)) > 0;
    }

    private static String table(EventInfo event) {
        return switch (event.state()) {
            case PENDING -> PENDING;
            case WAITING -> WAITING;
            case QUARANTINED -> QUARANTINE;
            case PUBLISHED -> throw new IllegalArgumentException("Event " + event.id() + " is published.");
        };
    }
}
