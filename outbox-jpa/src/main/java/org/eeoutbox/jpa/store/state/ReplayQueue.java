package org.eeoutbox.jpa.store.state;

import java.sql.SQLException;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.jpa.store.Waiting;

/**
 * Keeps an aggregate's replayed events in order while one of them is reserved for a call. A replay blocks nothing, so its
 * successors would be due for other nodes. They share its reservation instead, which ends by itself if the node dies.
 */
public final class ReplayQueue {

    private ReplayQueue() {}

    /**
     * Delays the aggregate's later replayed events until the running event's reservation ends. Must follow the update
     * of that event's due time, so that no successor is due before it.
     */
    static void postponeSuccessors(Sql sql, Row running, long millis) throws SQLException {
        if (isOrderedReplay(running)) {
            sql.update(update(running, "GREATEST(available_at, " + sql.syntax().later() + ")", millis));
        }
    }

    /**
     * Makes the aggregate's later replayed events due again after a call has ended. An event that has itself failed
     * keeps its retry time.
     */
    public static void resumeSuccessors(Sql sql, Row settled) throws SQLException {
        if (isOrderedReplay(settled)) {
            sql.update(update(settled, "LEAST(available_at, CURRENT_TIMESTAMP)").and("attempts = 0"));
        }
    }

    private static boolean isOrderedReplay(Row row) {
        return row.isReplay() && row.event().sequence().isPresent();
    }

    private static Fragment update(Row row, String time, Object... values) {
        return Fragment.of("UPDATE outbox_waiting SET available_at = " + time, values)
                .where(row.aggregate().in(row.event().channel()))
                .and("position > ?", row.event().position())
                .and("reason = '" + Waiting.REPLAY + "' AND sequence IS NOT NULL");
    }
}
