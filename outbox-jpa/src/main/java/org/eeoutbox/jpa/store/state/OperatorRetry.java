package org.eeoutbox.jpa.store.state;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.spi.ShardId;

/** Prepares waiting rows so that the retries which an operator has asked for are the next of their shard. Needs the shard's lock. */
final class OperatorRetry {

    private OperatorRetry() {}

    /** Gives events all their attempts again. The next call of each then counts as a first call, which no circuit breaker delays. */
    static void resetAttempts(Sql sql, List<UUID> ids) throws SQLException {
        sql.update(Fragment.of("UPDATE outbox_waiting SET attempts = 0, error_kind = CASE WHEN "
                        + Waiting.FAILED_WITHOUT_ATTEMPT + " THEN 'retried' ELSE error_kind END")
                .where(Fragment.in("id", ids)));
    }

    /** Makes events due, and returns those that were not due yet. */
    static List<UUID> makeDue(Sql sql, List<UUID> ids) throws SQLException {
        List<UUID> notDue = sql.list(
                row -> sql.uuid(row, "id"),
                Fragment.of("SELECT id FROM outbox_waiting")
                        .where(Fragment.in("id", ids))
                        .and("(available_at IS NULL OR available_at > CURRENT_TIMESTAMP)"));
        if (!notDue.isEmpty()) {
            sql.update(Fragment.of("UPDATE outbox_waiting SET available_at = LEAST(occurred_at, CURRENT_TIMESTAMP)")
                    .where(Fragment.in("id", notDue)));
        }
        return notDue;
    }

    /**
     * Makes due events the longest overdue of their shard, since claims read those first. Several retried events share one due time,
     * and so keep their order. A replay stays behind the earlier replays of its aggregate.
     */
    static void putFirst(Sql sql, ShardId shard, List<UUID> ids) throws SQLException {
        Optional<Instant> first = sql.first(
                row -> requireNonNull(sql.instant(row, "available_at")).minusMillis(row.getInt("failed")),
                "SELECT available_at, CASE WHEN attempts > 0 OR " + Waiting.FAILED_WITHOUT_ATTEMPT
                        + " THEN 1 ELSE 0 END AS failed"
                        + " FROM outbox_waiting WHERE channel = ? AND shard = ? AND available_at <= CURRENT_TIMESTAMP"
                        + " ORDER BY channel, shard, available_at, position"
                        + sql.syntax().limit(1),
                shard.channel(),
                shard.shard());
        if (first.isPresent()) {
            sql.update(Fragment.of("UPDATE outbox_waiting SET available_at = ?", first.get())
                    .where(Fragment.in("id", ids))
                    .and("reason = ?", Waiting.RETRY));
        }
    }
}
