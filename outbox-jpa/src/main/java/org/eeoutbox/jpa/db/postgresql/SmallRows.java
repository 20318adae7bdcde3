package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eeoutbox.jpa.dialect.ClaimReader.Source;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/**
 * Reads a claim without the running sum of its bytes, for which PostgreSQL copies every row. That works while no payload
 * exceeds an equal share of the claim's bytes; larger ones are not sent, so memory stays bounded.
 */
@NullMarked
final class SmallRows {

    private static final String SMALL_PAYLOAD = "CASE WHEN OCTET_LENGTH(payload) <= ? THEN payload END AS payload";

    private static final String SELECT = "SELECT "
            + EventColumns.NAMES.stream()
                    .filter(column -> !column.equals("channel") && !column.equals("shard"))
                    .map(column -> column.equals("payload") ? SMALL_PAYLOAD : column)
                    .collect(Collectors.joining(", "))
            + ", " + Source.EVENTS.extra() + ", OCTET_LENGTH(payload) AS bytes";

    private SmallRows() {}

    /** The first rows from a position on; empty if a payload has more than {@code share} bytes. */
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
                Fragment.of(SELECT, share)
                        .append(columns)
                        .append(
                                " FROM outbox_event e" + Source.EVENTS.firstRows(),
                                shard.channel(),
                                shard.shard(),
                                from,
                                rows));
        return tooLarge[0] ? Optional.empty() : Optional.of(found);
    }
}
