package org.eeoutbox.jpa.schema;

/** The columns that all event tables share. */
public final class EventColumns {

    /** In the order of the DDL scripts. */
    public static final String ALL = "channel, shard, position, id, aggregatetype, aggregateid, type,"
            + " schema_version, sequence, previous_sequence, content_type, headers, payload, occurred_at, format";

    /** The same, of a table with the alias {@code e}. */
    public static final String OF_E = "e." + ALL.replace(", ", ", e.");

    /** Those that capture writes and the entity maps. */
    public static final String CAPTURED = "channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
            + " content_type, occurred_at, headers, payload, sequence";

    private EventColumns() {}
}
