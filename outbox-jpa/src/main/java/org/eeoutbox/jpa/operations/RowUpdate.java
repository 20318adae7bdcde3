package org.eeoutbox.jpa.operations;

import static org.eeoutbox.jpa.schema.EventColumns.ALL;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.EventState;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Changes columns of an unpublished event, keeping its state and position. The caller holds the shard's lock. */
@NullMarked
record RowUpdate(UUID id, List<String> assignments, List<@Nullable Object> values) {

    private static final String BY_ID = " WHERE id = ?";

    /** Returns {@code false} if a late ack has removed the row meanwhile. */
    boolean apply(Sql sql, EventState state) throws SQLException {
        if (state != EventState.PENDING) {
            return update(sql, Place.of(state).table());
        }
        // Operators may not update outbox_event, so the row makes a round trip within the transaction.
        sql.update(
                "INSERT INTO outbox_waiting (" + ALL + ", reason) SELECT " + ALL + ", '" + Waiting.BLOCKED
                        + "' FROM outbox_event" + BY_ID,
                id);
        boolean found = sql.update("DELETE FROM outbox_event" + BY_ID, id) > 0;
        if (found) {
            update(sql, "outbox_waiting");
            sql.update("INSERT INTO outbox_event (" + ALL + ") SELECT " + ALL + " FROM outbox_waiting" + BY_ID, id);
        }
        sql.update("DELETE FROM outbox_waiting" + BY_ID, id);
        return found;
    }

    private boolean update(Sql sql, String table) throws SQLException {
        List<@Nullable Object> parameters = new ArrayList<>(values);
        parameters.add(id);
        return sql.update("UPDATE " + table + " SET " + String.join(", ", assignments) + BY_ID, parameters.toArray())
                > 0;
    }
}
