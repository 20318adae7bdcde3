package org.eeoutbox.jpa.store.copies;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.jpa.store.state.CatchUpQueue;

/**
 * Finds which of many aggregates of one type may have parked copies for a consumer. This is the bulk form of {@link
 * ParkedQueue#state}.
 */
public record ParkedQueues(Sql sql, String channel, String type, ToIntFunction<String> shardOf) {

    /** The maximum number of aggregate ids in one statement. */
    public static final int MAX_IDS = 500;

    /**
     * The maximum number of parked copies to read. At this limit long queues might hide short ones, so every candidate
     * is assumed to have a queue.
     */
    private static final int MAX_ROWS = 1_000;

    private static final String PENDING = "outbox_event WHERE channel = ? ORDER BY shard";

    /** Makes the planner use the index by aggregate, also while the table is empty. */
    private static final String BY_AGGREGATE = " ORDER BY aggregateid";

    /**
     * Whether a parking channel may have any copies or requests. This is far cheaper than a query by ids, and enough for a consumer
     * that has never failed.
     */
    public static boolean mayExistOn(Sql sql, String channel) throws SQLException {
        List<Fragment> selects = new ArrayList<>();
        for (String table : List.of("outbox_aggregate", "outbox_waiting", "outbox_quarantine")) {
            selects.add(ifAny(sql, "", Fragment.of(table + " WHERE channel = ? ORDER BY aggregatetype", channel)));
        }
        selects.add(CatchUpHold.select("''", channel));
        selects.add(ifFloorRaised(sql, "''", Fragment.of(PENDING, channel)));
        return !sql.strings(Fragment.unionAll(selects)).isEmpty();
    }

    /**
     * Has a row if the sequence floor has ever been raised and there are such pending copies. Otherwise every aggregate
     * with pending copies has a counter in outbox_aggregate.
     */
    static Fragment ifFloorRaised(Sql sql, String columns, Fragment pending) {
        String raised = "SELECT " + columns + " FROM outbox_schema WHERE version < 0 AND applied_at > ? AND ";
        return Fragment.of(raised, Instant.EPOCH)
                .append(ifAny(sql, "", pending))
                .append(" IS NOT NULL");
    }

    /**
     * Selects a label if there is such a row. The ORDER BY makes the planner use its index. For MIN, PostgreSQL 15 and 16
     * read all rows if their statistics expect none.
     */
    static Fragment ifAny(Sql sql, String label, Fragment orderedRows) {
        Fragment query = Fragment.of("SELECT '" + label + "' FROM ").append(orderedRows);
        return query.append(sql.syntax().limit(1)).parenthesized();
    }

    /** Returns the ids of the aggregates that have parked copies or a catch-up, possibly with false positives. */
    public Set<String> mayExist(Collection<String> ids) throws SQLException {
        Map<String, Set<String>> signs = readSigns(ids);
        if (signs.containsKey("catch-up")) {
            return Set.copyOf(ids);
        }
        Set<String> found = new HashSet<>(signs.getOrDefault("held", Set.of()));
        Set<String> counted = signs.containsKey("floor") ? Set.copyOf(ids) : signs.getOrDefault("counter", Set.of());
        // A blocked aggregate's queue may be long, and is not searched for requests.
        List<String> unblocked = ids.stream().filter(id -> !found.contains(id)).toList();
        List<Fragment> selects = new ArrayList<>();
        if (!counted.isEmpty()) {
            selects.add(held(counted));
            selects.add(limited(
                    select("pending", "outbox_event WHERE sequence IS NOT NULL AND " + path(counted), counted),
                    MAX_ROWS));
        }
        boolean mayHaveRequests = signs.containsKey("stored") && !unblocked.isEmpty();
        if (mayHaveRequests) {
            for (String requests : CatchUpQueue.CANDIDATES) {
                selects.add(limited(
                        select("request", requests + " AND channel = ?", unblocked)
                                .append(BY_AGGREGATE),
                        MAX_ROWS));
            }
        }
        if (!selects.isEmpty()) {
            List<String> rows = sql.strings(Fragment.unionAll(selects));
            found.addAll(rows);
            if (rows.size() >= MAX_ROWS) {
                found.addAll(mayHaveRequests ? ids : counted);
            }
        }
        return Collections.unmodifiableSet(found);
    }

    /** Reads the cheap signs of a queue, as aggregate ids by label. "catch-up", "floor" and "stored" may concern any aggregate. */
    private Map<String, Set<String>> readSigns(Collection<String> ids) throws SQLException {
        List<Fragment> selects = new ArrayList<>(List.of(
                held(ids),
                CatchUpHold.select("'', 'catch-up'", channel),
                select("counter", "outbox_aggregate WHERE channel = ?", ids),
                ifFloorRaised(sql, "'', 'floor'", Fragment.of(PENDING, channel))));
        for (String table : List.of("outbox_waiting", "outbox_quarantine")) {
            selects.add(
                    limited(select("stored", table + " WHERE channel = ?", ids).append(BY_AGGREGATE), 1));
        }
        Map<String, Set<String>> signs = new HashMap<>();
        Fragment query = Fragment.unionAll(selects);
        sql.forEach(
                row -> signs.computeIfAbsent(row.getString(2), label -> new HashSet<>())
                        .add(row.getString(1)),
                query.text(),
                query.parameters());
        return signs;
    }

    private String path(Set<String> ids) throws SQLException {
        return ParkedQueue.isIndexed(sql, channel)
                ? ParkedQueue.BY_INDEX
                : ids.stream()
                        .mapToInt(shardOf)
                        .distinct()
                        .sorted()
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(", ", "shard IN (", ") AND channel = ?"));
    }

    private Fragment held(Collection<String> ids) {
        return select("held", "outbox_blocked WHERE held = " + sql.syntax().literal(true) + " AND channel = ?", ids);
    }

    /**
     * Builds a query for the given aggregate ids, which selects each row's aggregate id and a label.
     *
     * @param rows a table and a WHERE clause whose only parameter is the channel
     */
    private Fragment select(String label, String rows, Collection<String> ids) {
        return Fragment.of("SELECT aggregateid, '" + label + "' FROM " + rows, channel)
                .and("aggregatetype = ?", type)
                .and(Fragment.in("aggregateid", ids));
    }

    private Fragment limited(Fragment query, int rows) {
        return query.append(sql.syntax().limit(rows)).parenthesized();
    }
}
