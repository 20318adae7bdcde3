package org.eeoutbox.jpa.store.state;

import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.store.Texts;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.Nullable;

/** The stack traces of waiting and quarantined rows, for one transaction. Older tables lack their column. */
public final class StackTraces {

    public static final String COLUMN = "stack_trace";

    private static final int SCHEMA_VERSION = 6;
    private static final int MAX_LENGTH = 16_000;

    private final Sql sql;
    private @Nullable Boolean kept;

    public StackTraces(Sql sql) {
        this.sql = sql;
    }

    /** Costs one statement, so ask only when something has failed. */
    public boolean areKept() throws SQLException {
        if (kept == null) {
            kept = Migrations.has(sql, SCHEMA_VERSION);
        }
        return kept;
    }

    static @Nullable String storable(@Nullable String trace) {
        return trace == null ? null : Texts.storable(trace, MAX_LENGTH);
    }

    /** A row that is reserved for a call still has the trace of its last failure, but not that error. */
    public Optional<String> of(UUID id) throws SQLException {
        String select = "SELECT " + COLUMN + " FROM ";
        String where = " WHERE id = ? AND " + COLUMN + " IS NOT NULL AND error_kind <> '" + Failed.RUNNING + "'";
        String query = select + "outbox_quarantine" + where + " UNION ALL " + select + "outbox_waiting" + where;
        return areKept() ? sql.first(row -> row.getString(1), query, id, id) : Optional.empty();
    }
}
