package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps an aggregate's replayed events in order while one of them is reserved for a call. A replay blocks nothing, so its
 * successors would be due for other nodes. They share its reservation instead, which ends by itself if the node dies.
 */
@NullMarked
final class ReplayQueue {

    private static final String SUCCESSORS = " WHERE channel = ? AND aggregatetype = ? AND aggregateid = ?"
            + " AND position > ? AND reason = '" + Waiting.REPLAY + "' AND sequence IS NOT NULL";

    private ReplayQueue() {}

    /** Call it after the event's own time has been set, so that no successor is due earlier. */
    static void postponeSuccessors(Sql sql, Row running, long millis) throws SQLException {
        update(sql, running, "GREATEST(available_at, " + sql.syntax().later() + ")", "", millis);
    }

    /** A successor that has failed itself keeps its time. */
    static void resumeSuccessors(Sql sql, Row settled) throws SQLException {
        update(sql, settled, "LEAST(available_at, CURRENT_TIMESTAMP)", " AND attempts = 0");
    }

    private static void update(Sql sql, Row row, String time, String and, Object... first) throws SQLException {
        if (row.isReplay() && row.event().sequence().isPresent()) {
            List<Object> parameters = new ArrayList<>(List.of(first));
            parameters.addAll(List.of(
                    row.event().channel(),
                    row.aggregate().type(),
                    row.aggregate().id(),
                    row.event().position()));
            sql.update("UPDATE outbox_waiting SET available_at = " + time + SUCCESSORS + and, parameters.toArray());
        }
    }
}
