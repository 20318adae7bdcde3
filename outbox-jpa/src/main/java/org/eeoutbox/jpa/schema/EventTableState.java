package org.eeoutbox.jpa.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;

/** Where {@code outbox_event} came from. It is the one table that a JPA provider knows, and may create or drop. */
enum EventTableState {
    MISSING,
    /** Generated from the entity, and so without positions, defaults and the relay's index. */
    GENERATED,
    /** Anything else, which the outbox never drops. */
    PRESENT;

    private static final List<String> MAPPED = List.of(EventColumns.CAPTURED.split(", ", -1));

    /** Reads the catalog, since the application's role may not select from the table. */
    static EventTableState of(Connection connection, SchemaDialect dialect, Names names) throws SQLException {
        if (!dialect.exists(connection, names, "outbox_event")) {
            return MISSING;
        }
        if (names.areQuoted()) {
            return PRESENT;
        }
        String schema = names.schema();
        List<String> columns = Sql.verbatim(connection)
                .list(
                        row -> row.getString(1).toLowerCase(Locale.ROOT),
                        "SELECT column_name FROM information_schema.columns"
                                + " WHERE table_schema = ? AND table_name IN ('outbox_event', 'OUTBOX_EVENT')",
                        schema == null ? dialect.schemaOf(connection, "outbox_event") : schema);
        // A role with column privileges sees only those columns, but it does see the index.
        boolean generated = columns.containsAll(MAPPED)
                && !columns.contains("format")
                && !dialect.exists(connection, names, "outbox_event_claim");
        return generated ? GENERATED : PRESENT;
    }
}
