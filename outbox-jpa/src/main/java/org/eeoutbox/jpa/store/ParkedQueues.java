package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Where;
import org.jspecify.annotations.NullMarked;

/** Asks what {@link ParkedQueue#state} does, for many aggregates of one type on a consumer's channel. */
@NullMarked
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
                held(ids),
                select("outbox_aggregate WHERE channel = ?", ids),
                new Where(FLOOR, List.of(Instant.EPOCH))));
        Set<String> candidates = parked.contains(ANY) ? Set.copyOf(ids) : parked;
        if (candidates.isEmpty()) {
            return candidates;
        }
        Where pending = select("outbox_event WHERE sequence IS NOT NULL AND " + path(candidates), candidates);
        List<String> rows = strings(
                held(candidates),
                new Where("(" + pending.text() + sql.syntax().limit(MAX_ROWS) + ")", pending.values()));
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

    private Where held(Collection<String> ids) {
        return select("outbox_blocked WHERE held = " + sql.syntax().literal(true) + " AND channel = ?", ids);
    }

    /** The rows have one parameter, the channel. */
    private Where select(String rows, Collection<String> ids) {
        return new Where(
                "SELECT aggregateid FROM " + rows + " AND aggregatetype = ? AND aggregateid IN ("
                        + Sql.repeat("?", ids.size()) + ")",
                Stream.concat(Stream.of(channel, type), ids.stream()).toList());
    }

    private List<String> strings(Where... queries) throws SQLException {
        Where union = ParkedQueue.join(" UNION ALL ", queries);
        return sql.strings(union.text(), union.parameters());
    }
}
