package org.eeoutbox.jpa.capture;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.operations.AggregateKey;
import org.jspecify.annotations.NullMarked;

/**
 * Deletes {@linkplain ScheduledEvents scheduled events} in the application's transaction. It finds them without locks and
 * deletes them by id: on InnoDB, deleting a range would lock gaps, and neighbours that reschedule would deadlock.
 */
@NullMarked
public final class ScheduledRows {

    private record Candidate(String id, boolean due) {}

    private final CallerSql sql;
    private final Dialect dialect;

    public ScheduledRows(TransactionSql sql, Schema schema) {
        this.sql = schema.captureContext().through(sql);
        this.dialect = schema.dialect();
    }

    /** Returns how many events were deleted. One that has gone may have been rescheduled, so that starts another round. */
    public int delete(AggregateKey aggregate, String type) {
        Set<String> tried = new HashSet<>();
        int deleted = 0;
        boolean missed = false;
        do {
            List<Candidate> candidates = find(aggregate, type, missed ? dialect.latestRows() : "");
            missed = false;
            for (Candidate candidate : candidates) {
                if (tried.add(candidate.id())) {
                    int rows = delete(candidate);
                    deleted += rows;
                    missed |= rows == 0;
                }
            }
        } while (missed);
        return deleted;
    }

    /** Not by the shard, which would invite the planner to read all scheduled events of the channel. */
    private List<Candidate> find(AggregateKey aggregate, String type, String locking) {
        String select = "SELECT " + dialect.uuidAsText("id") + " AS event,"
                + " CASE WHEN available_at <= CURRENT_TIMESTAMP THEN 1 ELSE 0 END AS due FROM outbox_waiting";
        Fragment query = Fragment.of(select)
                .where(AggregateClause.of(aggregate.channel(), aggregate.type(), aggregate.id()))
                .and("type = ? AND reason = '" + Waiting.SCHEDULED + "'", type)
                .and(dialect.plannedEachTime())
                .append(" ORDER BY position" + locking);
        return sql.query(query.text(), query.parameters()).stream()
                .map(row -> new Candidate((String) row[0], ((Number) row[1]).intValue() == 1))
                .toList();
    }

    /** The lock on a due event may be that of a relay which has released it, and is now waiting for a broker. */
    private int delete(Candidate candidate) {
        // The addition keeps the planner from reading all scheduled events by the index of due ones.
        Fragment row = Fragment.of("outbox_waiting WHERE id = " + dialect.uuidParameter(), candidate.id())
                .and("shard + 0 = " + ScheduledEvents.SHARD)
                .and(dialect.plannedEachTime());
        if (candidate.due()
                && dialect.locksBeforeFiltering()
                && sql.query(dialect.selectSkipLocked(row.text()), row.parameters())
                        .isEmpty()) {
            return 0;
        }
        return sql.update("DELETE FROM " + row.text(), row.parameters());
    }
}
