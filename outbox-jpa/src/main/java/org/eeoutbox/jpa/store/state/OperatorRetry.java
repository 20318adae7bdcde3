package org.eeoutbox.jpa.store.state;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.spi.ShardId;

/** Prepares a waiting row so that the retry which an operator has asked for is the next of its shard. Needs the shard's lock. */
final class OperatorRetry {

    /** The failures that use no attempt, but whose retries wait for the consumer's circuit breaker. */
    private static final String FAILED_WITHOUT_ATTEMPT = "error_kind IN ('circuit-open', 'first-call-failed')";

    private OperatorRetry() {}

    /** Gives the event all its attempts again. Its next call then counts as a first call, which no circuit breaker delays. */
    static void resetAttempts(Sql sql, UUID id) throws SQLException {
        sql.update(
                "UPDATE outbox_waiting SET attempts = 0, error_kind = CASE WHEN " + FAILED_WITHOUT_ATTEMPT
                        + " THEN 'retried' ELSE error_kind END WHERE id = ?",
                id);
    }

    /**
     * Makes a due event the longest overdue of its shard, since claims read that first. Several retried events share one due time,
     * and so keep their order. A replay stays behind the earlier replays of its aggregate.
     */
    static void putFirst(Sql sql, ShardId shard, UUID id) throws SQLException {
        Optional<Instant> first = sql.first(
                row -> requireNonNull(sql.instant(row, "available_at")).minusMillis(row.getInt("failed")),
                "SELECT available_at, CASE WHEN attempts > 0 OR " + FAILED_WITHOUT_ATTEMPT
                        + " THEN 1 ELSE 0 END AS failed"
                        + " FROM outbox_waiting WHERE channel = ? AND shard = ? AND available_at <= CURRENT_TIMESTAMP"
                        + " ORDER BY channel, shard, available_at, position"
                        + sql.syntax().limit(1),
                shard.channel(),
                shard.shard());
        if (first.isPresent()) {
            sql.update(
                    "UPDATE outbox_waiting SET available_at = ? WHERE id = ? AND reason = ?",
                    first.get(),
                    id,
                    Waiting.RETRY);
        }
    }
}
