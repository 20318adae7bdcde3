package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.OutboxInspection;
import org.jspecify.annotations.NullMarked;

/** Index reads whose cost does not grow with the table. */
@NullMarked
final class Scans {

    static final int CAP = 10_000;

    private Scans() {}

    /** Counts up to the cap. {@code rows} follows FROM, and should be ordered like an index so that one is used. */
    static Count count(Sql sql, String rows, Object... parameters) throws SQLException {
        String query = "SELECT COUNT(*) FROM (SELECT 1 AS one FROM " + rows
                + sql.syntax().limit(CAP + 1) + ") n";
        long found = sql.first(row -> row.getLong(1), query, parameters).orElseThrow();
        return new Count(Math.min(found, CAP), found > CAP);
    }

    /** The values of an index's first column, by one probe each; DISTINCT may read every row. */
    static List<String> distinct(Sql sql, String table, String column) throws SQLException {
        String query = "SELECT " + column + " FROM " + table + " WHERE " + column + " > ? ORDER BY " + column
                + sql.syntax().limit(1);
        List<String> values = new ArrayList<>();
        List<String> next = sql.strings(query, "");
        while (!next.isEmpty() && values.size() < OutboxInspection.MAX_PAGE) {
            values.add(next.get(0));
            next = sql.strings(query, next.get(0));
        }
        return values;
    }
}
