package org.eeoutbox.jpa.operations.tables;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.OutboxInspection;

/** Index reads whose cost does not grow with the table. */
public final class Scans {

    public static final int CAP = 10_000;

    private Scans() {}

    /** Counts up to the cap. {@code rows} follows FROM, and should be ordered like an index so that one is used. */
    public static Count count(Sql sql, String rows, Object... parameters) throws SQLException {
        String query = "SELECT COUNT(*) FROM (SELECT 1 AS one FROM " + rows
                + sql.syntax().limit(CAP + 1) + ") n";
        long found = sql.first(row -> row.getLong(1), query, parameters).orElseThrow();
        return new Count(Math.min(found, CAP), found > CAP);
    }

    /** The values of an index's first column, by one probe each; DISTINCT may read every row. */
    public static List<String> distinct(Sql sql, String table, String column) throws SQLException {
        return distinct(sql, table, List.of(column), List.of(), OutboxInspection.MAX_PAGE);
    }

    /** The first values of the column that follows those for which {@code prefix} has values. Omits the empty text. */
    public static List<String> distinct(Sql sql, String table, List<String> columns, List<String> prefix, int most)
            throws SQLException {
        String column = columns.get(prefix.size());
        StringBuilder query = new StringBuilder("SELECT " + column + " FROM " + table + " WHERE ");
        columns.subList(0, prefix.size()).forEach(fixed -> query.append(fixed).append(" = ? AND "));
        query.append(column + " > ? ORDER BY " + column + sql.syntax().limit(1));
        List<String> values = new ArrayList<>();
        while (values.size() < most) {
            List<String> parameters = new ArrayList<>(prefix);
            parameters.add(values.isEmpty() ? "" : values.get(values.size() - 1));
            if (!values.addAll(sql.strings(query.toString(), parameters.toArray()))) {
                break;
            }
        }
        return values;
    }

    /** Values of an index's first columns, and whether there may be more. */
    public record Combinations(List<List<String>> values, boolean cut) {}

    /** The first combinations of an index's first columns, likewise. */
    public static Combinations combinations(Sql sql, String table, List<String> columns, int most) throws SQLException {
        List<List<String>> prefixes = List.of(List.of());
        boolean cut = false;
        for (int depth = 0; depth < columns.size(); depth++) {
            List<List<String>> longer = new ArrayList<>();
            for (List<String> prefix : prefixes) {
                for (String value : distinct(sql, table, columns, prefix, most - longer.size())) {
                    longer.add(Stream.concat(prefix.stream(), Stream.of(value)).toList());
                }
            }
            prefixes = longer;
            cut |= longer.size() == most;
        }
        return new Combinations(prefixes, cut);
    }
}
