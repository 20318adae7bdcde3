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

/** Asks what {@link ParkedQueue#state} does, for many aggregates of one type on a consumer's channel. */
public record ParkedQueues(Sql sql, String channel, String type, ToIntFunction<String> shardOf) {

    /** The most ids in one statement. */
    public static final int MAX_IDS = 500;

    /** Beyond this, long queues might hide short ones. */
    private static final int MAX_ROWS = 1_000;

    /** Parking creates a counter, and one with unpublished events is deleted only after the floor has been raised. */
    private static final String FLOOR = "SELECT '' FROM outbox_schema WHERE version < 0 AND applied_at > ?";

    /** What the floor's row selects. No aggregate has this id. */
    private static final String ANY = "";

    /** Far cheaper than a list of ids, and enough for a consumer that has never failed. MIN always uses the primary key. */
    public static boolean mayExistOn(Sql sql, String channel) throws SQLException {
        return sql
                .strings(
                        "SELECT MIN(aggregatetype) FROM outbox_aggregate WHERE channel = ? UNION ALL " + FLOOR,
                        channel,
                        Instant.EPOCH)
                .stream()
                .anyMatch(Objects::nonNull);
    }

    /** Returns the ids that have a queue, and perhaps more. */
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

    /** The rows have one parameter, the channel. */
    private Fragment select(String rows, Collection<String> ids) {
        return Fragment.of("SELECT aggregateid FROM " + rows, channel)
                .and("aggregatetype = ?", type)
                .and(Fragment.in("aggregateid", ids));
    }

    private List<String> strings(Fragment... queries) throws SQLException {
        return sql.strings(Fragment.unionAll(List.of(queries)));
    }
}
