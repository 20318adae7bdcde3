package org.eeoutbox.jpa.store.relay;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.spi.ShardId;

/**
 * Searches a shard for the first events of the aggregates that wait behind a few {@linkplain BusyAggregates busy ones}.
 * An instance makes one pass, and scans one slice of rows per claim.
 *
 * <p>Invariant: each unpublished predecessor of a found event was found too, or lies below {@link #cursor}. The pass
 * runs from the tail to the head for that reason: once an event is visible its predecessors have committed, so later
 * slices see them. A forward pass would miss those that commit behind it. Blocked aggregates have predecessors in other
 * tables, so each claim must call {@link #dropBlocked} first, under the shard's lock.
 */
final class BackwardScan {

    private static final int MAX_FOUND = 5_000;
    private static final int MAX_PER_AGGREGATE = 100;
    private static final int MAX_PER_CLAIM = 500;
    private static final String RANGE = "channel = ? AND shard = ? AND position >= ? AND position <= ?";

    private record Found(UUID id, BlockedAggregates.Key aggregate) {}

    private record Slice(int rows, long first, long last, long lastOfOthers) {}

    private final ShardId shard;
    private final String table;
    private final Set<BlockedAggregates.Key> busy;
    private final long searchedBefore;

    /** The events of non-busy aggregates that the scan has found, in order of position. */
    private final List<Found> found = new ArrayList<>();

    private long cursor = Long.MAX_VALUE;
    private long tail;
    private long scanned;
    private boolean foundAny;
    private boolean overflowed;

    /**
     * Starts a scan at the shard's newest event.
     *
     * @param searchedBefore the position up to which an earlier scan has searched; those rows are scanned only for the
     *     predecessors of later events
     */
    BackwardScan(ShardId shard, String table, Set<BlockedAggregates.Key> busy, long searchedBefore) {
        this.shard = shard;
        this.table = table;
        this.busy = busy;
        this.searchedBefore = searchedBefore;
    }

    void dropBlocked(Sql sql, BlockedAggregates blocked) throws SQLException {
        var blocks = blocked.among(sql, shard, found.stream().map(Found::aggregate));
        found.removeIf(event -> {
            BlockedAggregates.Block block = blocks.get(event.aggregate());
            return block != null && block.held();
        });
    }

    /** Whether the backward scan has covered all the rows that it needs above position {@code head}. */
    boolean hasReached(long head) {
        return cursor <= end(head);
    }

    private long end(long head) {
        return found.isEmpty() ? Math.max(head, searchedBefore + 1) : head;
    }

    /**
     * Scans the next slice of rows. One statement finds the slice's bounds and a second reads the events within them,
     * because a single MariaDB snapshot can show an event without its predecessor.
     */
    void advance(Sql sql, long head, int rows, BlockedAggregates blocked) throws SQLException {
        String other =
                String.join(" AND ", Collections.nCopies(busy.size(), "(aggregateid <> ? OR aggregatetype <> ?)"));
        String summary =
                "SELECT COUNT(*), MIN(position), MAX(position), MAX(of_other) FROM (SELECT position, CASE WHEN "
                        + other + " THEN position END AS of_other FROM " + table + " WHERE " + RANGE
                        + " ORDER BY position DESC" + sql.syntax().limitParameter() + ") s";
        Sql.Mapper<Slice> mapper = row -> new Slice(row.getInt(1), row.getLong(2), row.getLong(3), row.getLong(4));
        Slice slice = sql.first(mapper, summary, parameters(end(head), cursor - 1, rows))
                .orElseThrow();
        cursor = slice.rows() < rows ? end(head) : slice.first();
        tail = Math.max(tail, slice.last());
        scanned += slice.rows();
        if (slice.lastOfOthers() > 0) {
            String query = "SELECT id, aggregatetype, aggregateid FROM " + table + " WHERE " + other + " AND " + RANGE
                    + " ORDER BY position";
            Sql.Mapper<Found> event = row -> new Found(sql.syntax().uuid(row, 1), BlockedAggregates.Key.of(row));
            found.addAll(0, sql.list(event, query, parameters(cursor, slice.lastOfOthers())));
            dropBlocked(sql, blocked);
            foundAny |= !found.isEmpty();
            trim();
        }
    }

    private Object[] parameters(Object... last) {
        Stream<Object> keys = busy.stream().flatMap(key -> Stream.of(key.id(), key.type()));
        return Stream.concat(Stream.concat(keys, Stream.of(shard.channel(), shard.shard())), Stream.of(last))
                .toArray();
    }

    /**
     * Limits the found events to the first ones of each aggregate, so that another large aggregate cannot displace the
     * rest.
     */
    private void trim() {
        List<Found> all = List.copyOf(found);
        Map<BlockedAggregates.Key, Integer> counts = new HashMap<>();
        found.clear();
        for (Found event : all) {
            if (found.size() < MAX_FOUND && counts.merge(event.aggregate(), 1, Integer::sum) <= MAX_PER_AGGREGATE) {
                found.add(event);
            }
        }
        overflowed |= found.size() < all.size();
    }

    /**
     * Reads the rows of the first events that the scan has found. An event stays listed until its row is gone, since a
     * claim may end without publishing it.
     */
    List<Row> read(Sql sql, int rows, long bytes, Sql.Mapper<Row> mapper) throws SQLException {
        int limit = Math.min(rows, MAX_PER_CLAIM);
        // Twice the limit is examined, because the events of the previous claim are still listed.
        List<Found> first = found.subList(0, Math.min(found.size(), 2 * limit));
        Map<UUID, Integer> sizes = new HashMap<>();
        select(
                sql,
                "id, " + ClaimReader.BYTES,
                first,
                row -> sizes.put(sql.syntax().uuid(row, 1), row.getInt(2)));
        first.removeIf(event -> !sizes.containsKey(event.id()));
        int count = 0;
        long sum = 0;
        while (count < Math.min(limit, first.size()) && sum < bytes) {
            sum += sizes.getOrDefault(first.get(count++).id(), 0);
        }
        List<Row> events = new ArrayList<>();
        String columns = EventColumns.ALL + ", " + ClaimReader.Source.EVENTS.extra();
        select(
                sql,
                columns,
                first.subList(0, count),
                row -> events.add(mapper.map(row).asAhead()));
        events.sort(Comparator.comparingLong(row -> row.event().position()));
        return events;
    }

    private static void select(Sql sql, String columns, List<Found> events, Sql.RowHandler handler)
            throws SQLException {
        if (!events.isEmpty()) {
            Fragment ids = Fragment.in("id", events.stream().map(Found::id).toList());
            sql.forEach(
                    handler,
                    Fragment.of("SELECT " + columns + " FROM outbox_event").where(ids));
        }
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    /** Returns the position up to which the shard's next scan need not search. */
    long searched() {
        return overflowed ? 0 : Math.max(tail, searchedBefore);
    }

    /**
     * Returns the number of scanned rows, which determines the delay before the next scan. Returns 0 if nothing was
     * found, since the next scan skips those rows.
     */
    long cost() {
        return foundAny ? scanned : 0;
    }
}
