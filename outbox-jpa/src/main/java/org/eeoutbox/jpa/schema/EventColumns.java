package org.eeoutbox.jpa.schema;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The columns that all event tables share. */
public final class EventColumns {

    /** The columns of an event, in the order of the DDL scripts. */
    public static final List<String> NAMES = List.of(
            "channel",
            "shard",
            "position",
            "id",
            "aggregatetype",
            "aggregateid",
            "type",
            "schema_version",
            "sequence",
            "previous_sequence",
            "content_type",
            "headers",
            "payload",
            "occurred_at",
            "format");

    public static final String ALL = String.join(", ", NAMES);

    /** The select list of all event columns, for a table with the alias {@code e}. */
    public static final String OF_E = select(column -> "e." + column);

    /** The columns that capture writes and the entity maps. */
    public static final String CAPTURED = "channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
            + " content_type, occurred_at, headers, payload, sequence";

    private EventColumns() {}

    /** A select list with an expression for each column. */
    public static String select(UnaryOperator<String> expression) {
        return NAMES.stream().map(expression).collect(Collectors.joining(", "));
    }
}
