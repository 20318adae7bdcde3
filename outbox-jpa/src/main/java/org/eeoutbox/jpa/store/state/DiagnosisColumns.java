package org.eeoutbox.jpa.store.state;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Diagnosis;
import org.eeoutbox.jpa.store.Texts;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.Nullable;

/** The columns for the {@link Diagnosis} of waiting and quarantined rows. */
public final class DiagnosisColumns {

    public static final String STACK_TRACE = "stack_trace";
    public static final String CONSUMER = "failed_consumer";

    private static final int MAX_CONSUMER = 255;
    private static final int MAX_LENGTH = 16_000;

    private final Sql sql;

    public DiagnosisColumns(Sql sql) {
        this.sql = sql;
    }

    /** Joins one copy of a template for each column, whose name replaces {@code %s}. */
    static String each(String template) {
        return template.replace("%s", STACK_TRACE) + template.replace("%s", CONSUMER);
    }

    /** Returns a failure's stack trace and consumer, in the order of {@link #each}. */
    List<@Nullable String> values(Diagnosis diagnosis) throws SQLException {
        return Arrays.asList(
                storable(diagnosis.stackTrace(), MAX_LENGTH), storable(diagnosis.consumer(), MAX_CONSUMER));
    }

    private @Nullable String storable(@Nullable String text, int length) throws SQLException {
        return text == null ? null : Texts.storable(sql, text, length);
    }

    /**
     * Reads the stack trace of an event's last failure. Empty while the event is reserved for a running call, since the
     * reservation has replaced the error that the trace belongs to.
     */
    public Optional<String> stackTrace(UUID id) throws SQLException {
        String select = "SELECT " + STACK_TRACE + " FROM ";
        String where = " WHERE id = ? AND " + STACK_TRACE + " IS NOT NULL AND error_kind <> '" + Failed.RUNNING + "'";
        String query = select + "outbox_quarantine" + where + " UNION ALL " + select + "outbox_waiting" + where;
        return sql.first(row -> row.getString(1), query, id, id);
    }
}
