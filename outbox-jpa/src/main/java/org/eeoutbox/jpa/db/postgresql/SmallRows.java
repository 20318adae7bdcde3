package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.ClaimReader.Source;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/**
 * Reads a claim without the running sum of its bytes, for which PostgreSQL copies every row. That works while no row
 * exceeds an equal share of the claim's bytes; larger ones are not sent, so memory stays bounded.
 */
@NullMarked
final class SmallRows {

    /** Adds the column {@code bytes} to a select list. */
    static final String BYTES_COLUMN = ", " + ClaimReader.BYTES + " AS bytes";

    private static final Set<String> CONTENT = Set.of("headers", "payload");

    private static final String SELECT = "SELECT "
            + EventColumns.NAMES.stream()
                    .filter(column -> !column.equals("channel") && !column.equals("shard"))
                    .map(column -> CONTENT.contains(column)
                            ? "CASE WHEN " + ClaimReader.BYTES + " <= ? THEN " + column + " END AS " + column
                            : column)
                    .collect(Collectors.joining(", "))
            + ", " + Source.EVENTS.extra() + BYTES_COLUMN;

    private static final String OF_SEVERAL_SHARDS = "SELECT f.*, n.number"
            + " FROM unnest(CAST(? AS integer[]), CAST(? AS bigint[])) n (number, low), LATERAL (" + SELECT
            + " FROM outbox_event WHERE channel = ? AND shard = n.number AND position >= n.low ORDER BY position LIMIT ?) f";

    private SmallRows() {}

    /** The first rows from a position on; empty if one has more than {@code share} bytes. */
    static <T> Optional<List<T>> read(
            Sql sql, ShardId shard, long from, int rows, long share, Fragment columns, Sql.Mapper<T> mapper)
            throws SQLException {
        List<T> found = new ArrayList<>();
        boolean[] tooLarge = {false};
        Sql.RowHandler handler = row -> {
            tooLarge[0] |= row.getLong("bytes") > share;
            if (!tooLarge[0]) {
                found.add(mapper.map(row));
            }
        };
        sql.forEach(
                handler,
                Fragment.of(SELECT, share, share)
                        .append(columns)
                        .append(
                                " FROM outbox_event e" + Source.EVENTS.firstRows(),
                                shard.channel(),
                                shard.shard(),
                                from,
                                rows));
        return tooLarge[0] ? Optional.empty() : Optional.of(found);
    }

    /** The first rows of several shards of one channel, without the shards in which a row has more than {@code share} bytes. */
    static <T extends Claimed> Map<ShardId, List<T>> readAll(
            Sql sql, List<LowerBounds.Bound> starts, int rows, long share, Function<ShardId, Sql.Mapper<T>> mappers)
            throws SQLException {
        String channel = starts.get(0).shard().channel();
        Map<ShardId, List<T>> found = new HashMap<>();
        Map<ShardId, Sql.Mapper<T>> used = new HashMap<>();
        starts.forEach(start -> found.put(start.shard(), new ArrayList<>()));
        Sql.RowHandler handler = row -> {
            ShardId shard = new ShardId(channel, row.getInt("number"));
            List<T> events = found.get(shard);
            if (row.getLong("bytes") > share) {
                found.remove(shard);
            } else if (events != null) {
                events.add(used.computeIfAbsent(shard, mappers).map(row));
            }
        };
        sql.forEach(
                handler,
                OF_SEVERAL_SHARDS,
                PostgreSqlClaimReader.array(
                        sql, "integer", starts, start -> start.shard().shard()),
                PostgreSqlClaimReader.array(sql, "bigint", starts, LowerBounds.Bound::from),
                share,
                share,
                channel,
                rows);
        found.values()
                .forEach(events ->
                        events.sort(Comparator.comparingLong(row -> row.event().position())));
        return found;
    }
}
