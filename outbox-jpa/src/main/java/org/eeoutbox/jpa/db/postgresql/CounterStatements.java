package org.eeoutbox.jpa.db.postgresql;

import static java.util.stream.Collectors.joining;
import static org.eeoutbox.jpa.dialect.CaptureDialect.DRAW;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.eeoutbox.jpa.dialect.CaptureDialect.Counter;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.schema.SequenceFloor;

/** Builds the statements that advance aggregates' counters, alone or together with the insert of an event. */
record CounterStatements(Dialect dialect) {

    /** The planner inlines the row of parameters, so the payload is not copied. */
    String drawAndInsert(List<String> parameters) {
        String row = parameters.stream()
                .map(column -> "CAST(? AS " + capturedType(column) + ") AS " + column)
                .collect(joining(", "));
        return "WITH v AS NOT MATERIALIZED (SELECT " + row + "), " + drawAndInsert(column -> "v." + column, "v");
    }

    /** Text has no length here: a cast would cut off what the column must reject. */
    private static String capturedType(String column) {
        return switch (column) {
            case "id" -> "uuid";
            case "shard", "schema_version" -> "integer";
            case "sequence" -> "bigint";
            case "payload" -> "bytea";
            case "occurred_at" -> "timestamp with time zone";
            default -> "varchar";
        };
    }

    /**
     * The aggregate function reads all of the counter's statement, so the position is drawn under its lock here too.
     *
     * @param source the relation that the values come from, or an empty string
     */
    String drawAndInsert(UnaryOperator<String> value, String source) {
        String sequence = "CAST(" + value.apply("sequence") + " AS bigint)";
        String key =
                Stream.of("channel", "aggregatetype", "aggregateid").map(value).collect(joining(", "));
        String values = Stream.of(EventColumns.CAPTURED.split(", "))
                .map(column -> column.equals("sequence") ? "COALESCE(c.drawn, " + sequence + ")" : value.apply(column))
                .collect(joining(", "));
        return counter(key, (source.isEmpty() ? "" : " FROM " + source) + " WHERE " + sequence + " = " + DRAW)
                + "INSERT INTO outbox_event (" + EventColumns.CAPTURED + ") SELECT " + values + " FROM "
                + (source.isEmpty() ? "" : source + ", ") + "(SELECT MAX(last_sequence) AS drawn FROM counter) c";
    }

    String counter(String key, String condition) {
        return "counter AS (INSERT INTO outbox_aggregate AS a (" + Counter.COLUMNS + ") SELECT " + key + ", 1 + "
                + SequenceFloor.START.expression(dialect) + condition
                + " ON CONFLICT (channel, aggregatetype, aggregateid)"
                + " DO UPDATE SET last_sequence = 1 + GREATEST(a.last_sequence, "
                + SequenceFloor.RESTART.expression(dialect)
                + ") RETURNING last_sequence) ";
    }

    String upsertCounters(int rows) {
        String start = SequenceFloor.START.expression(dialect);
        return "INSERT INTO outbox_aggregate AS a (" + Counter.COLUMNS + ") SELECT c, t, i, CAST(n AS bigint) + "
                + start + " FROM (VALUES " + Sql.repeat("(?,?,?,?)", rows) + ") v (c, t, i, n)"
                + " ON CONFLICT (channel, aggregatetype, aggregateid)"
                + " DO UPDATE SET last_sequence = EXCLUDED.last_sequence - " + start + " + GREATEST(a.last_sequence, "
                + SequenceFloor.RESTART.expression(dialect) + ") RETURNING "
                + Counter.COLUMNS;
    }
}
