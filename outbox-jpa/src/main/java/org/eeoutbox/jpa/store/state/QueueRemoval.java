package org.eeoutbox.jpa.store.state;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.eeoutbox.internal.consumer.Sequences;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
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
 * shard's lock, and has {@linkplain Dialect#prepareSettlement prepared} the planner.
 *
 * <p>A stored successor is linked to the deleted event's predecessor. An event that is fired later gets that link from
 * a skip marker in outbox_blocked. A marker is only possible at the head of a queue: a relay assumes that events before
 * a marker have been published, and would not block their aggregate if they failed.
 *
 * <p>outbox_event has no index by aggregate, so each query here covers all aggregates of the transaction. Finding the ends of their
 * queues reads the whole shard. A step in the middle of long queues needs no ends, and reads only a range of positions.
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

    /** An event's sequence and predecessor in its aggregate's queue, and the table and position of its row. */
    private record Link(
            String table, UUID id, long position, BlockedAggregates.Key key, long sequence, long previous) {}

    /**
     * The first and last sequence that remain in an aggregate's queue, and whether any of those events will survive the
     * whole operation.
     */
    private record Rest(long first, long last, boolean stays) {

        static final Rest EMPTY = new Rest(Long.MAX_VALUE, 0, false);

        /** For a queue that continues after the deleted events. Its {@code first} is 0 if an event may remain before them. */
        static Rest continuing(long first) {
            return new Rest(first, Long.MAX_VALUE, false);
        }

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
     * @param horizon a position up to which the events' successors are likely to be, if the operation continues
     */
    public Result remove(List<EventInfo> events, Fragment selection, OptionalLong horizon) throws SQLException {
        List<Link> links =
                links(Fragment.in("e.id", events.stream().map(EventInfo::id).toList()));
        Set<UUID> deleted = delete(events);
        links.removeIf(link -> !deleted.contains(link.id()));
        if (links.isEmpty()) {
            return new Result(deleted, 0);
        }
        blocked.announce();
        Map<BlockedAggregates.Key, Block> blocks =
                BlockedAggregates.UNREAD.among(sql, shard, links.stream().map(Link::key));
        links.forEach(link -> noteRemoved(link, blocks.get(link.key())));
        if (horizon.isPresent()) {
            long first = links.stream().mapToLong(Link::position).min().orElseThrow();
            Fragment nearby = inShard().and("e.position > ? AND e.position <= ?", first, horizon.getAsLong());
            var rests = restsIfAllContinue(links, successors(nearby), blocks);
            if (rests.isPresent()) {
                return new Result(deleted, closeGaps(rests.get(), blocks, nearby));
            }
        }
        // The remaining events are read before relinking, so that a successor which commits in between is relinked, and
        // at worst counted as a gap.
        return new Result(deleted, closeGaps(rests(selection), blocks, inShard()));
    }

    /** Deletes the events, and returns those that were still there. A late ack removes a pending event without the shard's lock. */
    private Set<UUID> delete(List<EventInfo> events) throws SQLException {
        Set<UUID> deleted = new HashSet<>();
        for (String table : UnpublishedEvents.TABLES) {
            List<UUID> ids = events.stream()
                    .filter(event -> table(event).equals(table))
                    .map(EventInfo::id)
                    .toList();
            if (ids.isEmpty() || deleteAllOrNone(table, ids)) {
                deleted.addAll(ids);
                continue;
            }
            for (UUID id : ids) {
                if (delete(table, id)) {
                    deleted.add(id);
                }
            }
        }
        return deleted;
    }

    /** A count cannot tell which row was missing, and the operator's role may not lock pending events beforehand. */
    private boolean deleteAllOrNone(String table, List<UUID> ids) throws SQLException {
        Savepoint before = sql.connection().setSavepoint();
        boolean all = dialect.delete(sql, table, Fragment.in("id", ids)) == ids.size();
        if (!all) {
            sql.connection().rollback(before);
        }
        return all;
    }

    /**
     * Describes what remains of the queues without reading it, provided that each deleted event has a successor. Only a queue that
     * has lost its blocking event then needs a skip marker, and that event was its first. The others are relinked.
     *
     * @param deleted the links as they were stored
     */
    private Optional<Map<BlockedAggregates.Key, Rest>> restsIfAllContinue(
            List<Link> deleted, List<Link> successors, Map<BlockedAggregates.Key, Block> blocks) {
        Map<BlockedAggregates.Key, Set<Long>> followed = new HashMap<>();
        for (List<Link> links : List.of(deleted, successors)) {
            links.forEach(link ->
                    followed.computeIfAbsent(link.key(), key -> new HashSet<>()).add(link.previous()));
        }
        if (!deleted.stream()
                .allMatch(link -> requireNonNull(followed.get(link.key())).contains(link.sequence()))) {
            return Optional.empty();
        }
        Map<BlockedAggregates.Key, Rest> rests = new HashMap<>();
        for (Link successor : successors) {
            NavigableMap<Long, Link> queue = requireNonNull(removed.get(successor.key()));
            Block block = blocks.get(successor.key());
            boolean losesBlocker = block != null && block.held() && queue.containsKey(block.sequence());
            rests.merge(successor.key(), Rest.continuing(losesBlocker ? successor.sequence() : 0), Rest::plus);
        }
        return Optional.of(rests);
    }

    /**
     * Writes the skip markers, resumes the unblocked aggregates and relinks the successors. Returns the number of gaps that remain.
     *
     * @param range selects the rows among which the successors are
     */
    private int closeGaps(
            Map<BlockedAggregates.Key, Rest> rests, Map<BlockedAggregates.Key, Block> blocks, Fragment range)
            throws SQLException {
        List<BlockedTable.Entry> markers = new ArrayList<>();
        Set<BlockedAggregates.Key> closed = new HashSet<>();
        int gaps = 0;
        for (Map.Entry<BlockedAggregates.Key, NavigableMap<Long, Link>> queue : removed.entrySet()) {
            Rest rest = rests.getOrDefault(queue.getKey(), Rest.EMPTY);
            long last = queue.getValue().lastKey();
            Optional<BlockedTable.Entry> marker =
                    marker(queue.getValue().headMap(rest.first(), false), blocks.get(queue.getKey()));
            marker.ifPresent(markers::add);
            if (marker.isPresent() && (rest.equals(Rest.EMPTY) || rest.first() == last + 1)) {
                closed.add(queue.getKey());
            }
            if (rest.stays() && rest.last() < last) {
                gaps++;
            }
        }
        blocked.replaceAll(markers);
        for (BlockedTable.Entry marker : markers) {
            Block replaced = blocks.get(marker.key());
            if (replaced != null && replaced.held()) {
                queues.resume(marker.key(), blocked);
            }
        }
        // A skip marker supplies the predecessor of the event that directly follows it, so most rows need no rewrite.
        removed.keySet().removeAll(closed);
        if (!removed.isEmpty()) {
            relink(successors(range));
        }
        return gaps;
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
        queue.put(
                link.sequence(),
                new Link(link.table(), link.id(), link.position(), link.key(), link.sequence(), previous));
    }

    /**
     * The skip marker for the events that were deleted from the head of a queue. It replaces a block only if one of them has blocked
     * the aggregate.
     */
    private static Optional<BlockedTable.Entry> marker(NavigableMap<Long, Link> head, @Nullable Block block) {
        if (head.isEmpty()) {
            return Optional.empty();
        }
        Link last = head.lastEntry().getValue();
        if (block != null
                && !(block.held() ? head.containsKey(block.sequence()) : block.sequence() < last.sequence())) {
            return Optional.empty();
        }
        return Optional.of(
                new BlockedTable.Entry(last.key(), last.id(), new Block(false, last.sequence(), last.previous())));
    }

    /** The events in a range whose predecessors were deleted. */
    private List<Link> successors(Fragment range) throws SQLException {
        List<Fragment> ofEach = new ArrayList<>();
        removed.forEach((key, queue) ->
                ofEach.add(AggregateClause.of(key.type(), key.id()).and(Fragment.in(PREVIOUS, queue.keySet()))));
        return links(range.and(aggregates()).and(Fragment.join(" OR ", ofEach).parenthesized()));
    }

    private void relink(List<Link> successors) throws SQLException {
        for (Link successor : successors) {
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
                                table,
                                sql.uuid(row, "id"),
                                row.getLong("position"),
                                BlockedAggregates.Key.of(row),
                                sequence,
                                previous));
                    },
                    Fragment.of("SELECT id, position, aggregatetype, aggregateid, sequence, previous_sequence")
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
                            .and(inShard())
                            .and(aggregates())
                            .append(" GROUP BY aggregatetype, aggregateid"));
        }
        return rests;
    }

    /** A condition for the index by aggregate. It also matches other combinations of the aggregates' types and ids. */
    private Fragment aggregates() {
        Set<BlockedAggregates.Key> keys = removed.keySet();
        return Fragment.in(
                        "e.aggregatetype",
                        keys.stream()
                                .map(BlockedAggregates.Key::type)
                                .distinct()
                                .toList())
                .and(Fragment.in(
                        "e.aggregateid",
                        keys.stream().map(BlockedAggregates.Key::id).toList()));
    }

    private Fragment inShard() {
        return Fragment.of("e.channel = ? AND e.shard = ?", shard.channel(), shard.shard());
    }

    /** The FROM and WHERE clauses for a table's queued events. Unordered, replayed and skipped ones are in no queue. */
    private Fragment queued(String table) {
        Fragment ordered = Fragment.of(" FROM " + table + " e WHERE e.sequence IS NOT NULL");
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
