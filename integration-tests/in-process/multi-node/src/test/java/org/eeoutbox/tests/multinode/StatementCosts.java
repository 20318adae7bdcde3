package org.eeoutbox.tests.multinode;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.jspecify.annotations.NullMarked;

/**
 * What the nodes' frequent statements cost, as pg_stat_statements counts it.
 *
 * @param buffers by the statement's text: the buffers of one call, or of one row if a call has several
 */
@NullMarked
record StatementCosts(Map<String, Integer> buffers) {

    /** Statements with fewer calls belong to the periodic checks. */
    private static final int FREQUENT = 5;

    /** Allows for deeper indexes, and for a sequential scan of a table that is still small. */
    private static final int SLACK = 20;

    static void reset(ProductionDatabase database) throws SQLException {
        database.execute("CREATE EXTENSION IF NOT EXISTS pg_stat_statements", "SELECT pg_stat_statements_reset()");
    }

    static StatementCosts read(ProductionDatabase database) throws SQLException {
        String query = """
                SELECT CONCAT(round(SUM(shared_blks_hit + shared_blks_read) / GREATEST(SUM(calls), SUM(rows))), ' ', query)
                FROM pg_stat_statements WHERE userid = CAST('shop' AS regrole) AND query NOT LIKE 'ANALYZE%'
                GROUP BY query HAVING SUM(calls) >= ?""";
        Map<String, Integer> buffers = new TreeMap<>();
        for (String row : database.strings(query, FREQUENT)) {
            String[] parts = row.split(" ", 2);
            buffers.put(parts[1], Integer.valueOf(parts[0]));
        }
        return new StatementCosts(buffers);
    }

    /** Describes each statement that costs more than twice as much as before. */
    List<String> grownSince(StatementCosts earlier) {
        List<String> grown = new ArrayList<>();
        buffers.forEach((statement, now) -> {
            Integer before = earlier.buffers.get(statement);
            if (before != null && now > 2 * before + SLACK) {
                grown.add(before + " -> " + now + " buffers: " + statement);
            }
        });
        return grown;
    }
}
