package org.eeoutbox.jpa.store.copies;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;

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

    /**
     * Selects a row if the sequence floor has ever been raised. Until then, every aggregate with parked copies has a
     * counter in outbox_aggregate.
     */
    private static final String FLOOR = "SELECT '' FROM outbox_schema WHERE version < 0 AND applied_at > ?";

    /**
     * The value that {@link #FLOOR} selects, meaning that any aggregate may have parked copies. No aggregate has this
     * id.
     */
    private static final String ANY = "";

    /**
     * Whether a parking channel may have any copies. This is far cheaper than a query by ids, and enough for a consumer
     * that has never failed. MIN always uses the primary key.
     */
    public static boolean mayExistOn(Sql sql, String channel) throws SQLException {
        return sql
                .strings(
                        "SELECT MIN(aggregatetype) FROM outbox_aggregate WHERE channel = ? UNION ALL " + FLOOR,
                        channel,
                        Instant.EPOCH)
                .stream()
                .anyMatch(Objects::nonNull);
    }

    /** Returns the ids of the aggregates that have parked copies, possibly with false positives. */
    public Set<String> mayExist(Collection<String> ids) throws SQLException {
        Set<String> parked = new HashSet<>(strings(
                held(ids), select("outbox_aggregate WHERE channel = ?", ids), Fragment.of(FLOOR, Instant.EPOCH)));
        Set<String> candidates = parked.contains(ANY) ? Set.copyOf(ids) : parked;
        if (candidates.isEmpty()) {
            return candidates;
        }
        Fragment pending = select("outbox_event WHERE sequence IS NOT NULL AND " + path(candidates), candidates);
        List<String> rows = strings(
                held(candidates), pending.append(sql.syntax().limit(MAX_ROWS)).parenthesized());
        return rows.size() < MAX_ROWS ? Set.copyOf(rows) : candidates;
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
        return select("outbox_blocked WHERE held = " + sql.syntax().literal(true) + " AND channel = ?", ids);
    }

    /**
     * Builds a query for the given aggregate ids.
     *
     * @param rows a table and a WHERE clause whose only parameter is the channel
     */
    private Fragment select(String rows, Collection<String> ids) {
        return Fragment.of("SELECT aggregateid FROM " + rows, channel)
                .and("aggregatetype = ?", type)
                .and(Fragment.in("aggregateid", ids));
    }

    private List<String> strings(Fragment... queries) throws SQLException {
        return sql.strings(Fragment.unionAll(List.of(queries)));
    }
}
