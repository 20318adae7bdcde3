package org.eeoutbox.jpa.store.rollout;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Rollouts.Events;
import org.eeoutbox.internal.consumer.Rollouts.Interest;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.operations.ConsumerGap;
import org.eeoutbox.operations.EventCriteria;
import org.jspecify.annotations.Nullable;

/** The statements on outbox_rollout. */
public record RolloutTable(Sql sql) {
    static final int SCHEMA_VERSION = 8;

    private static final String KEY = " WHERE channel = ? AND consumer = ? AND type = ?";

    /** The open gaps, for an operator's transaction. */
    public List<ConsumerGap> gaps() throws SQLException {
        return ifUsable(any -> gaps(sql.now()), List.of());
    }

    List<ConsumerGap> gaps(Instant now) throws SQLException {
        return select("missed_until IS NOT NULL").stream()
                .filter(row -> row.isRunning(now) && row.hasGap(now))
                .map(RolloutRow::gap)
                .toList();
    }

    /** Closes the gaps that a replay has covered completely, and returns their number. */
    public int replayed(EventCriteria criteria, Instant replayStart) throws SQLException {
        if (Stream.of(
                        criteria.tenant(),
                        criteria.consumer(),
                        criteria.aggregateType(),
                        criteria.aggregateId(),
                        criteria.id(),
                        criteria.errorKind())
                .anyMatch(Optional::isPresent)) {
            return 0;
        }
        Instant until = criteria.until().filter(replayStart::isAfter).orElse(replayStart);
        Fragment covered = Fragment.of(
                        "expected_from >= ? AND missed_until < ?",
                        criteria.from().orElseThrow(),
                        until)
                .and(criteria.channel()
                        .map(name -> Fragment.of("channel = ?", name))
                        .orElse(Fragment.EMPTY))
                .and(criteria.type().map(name -> Fragment.of("type = ?", name)).orElse(Fragment.EMPTY));
        Fragment close = Fragment.of("UPDATE outbox_rollout SET expected_from = ?, missed_until = NULL", until)
                .where(covered);
        return ifUsable(any -> sql.update(close), 0);
    }

    /** The tables may be too old, or the roles may not have been renewed since their migration. */
    private <T> T ifUsable(Sql.Work<T> work, T otherwise) throws SQLException {
        if (!Migrations.has(sql, SCHEMA_VERSION)) {
            return otherwise;
        }
        Savepoint before = sql.connection().setSavepoint();
        try {
            return work.in(sql);
        } catch (SQLException e) {
            if (!SqlErrors.isDenied(e)) {
                throw e;
            }
            sql.connection().rollback(before);
            return otherwise;
        }
    }

    void announce(Interest own, Remedy remedy, Instant started) throws SQLException {
        String channel = own.events().channel();
        String type = own.events().type();
        String start = "UPDATE outbox_rollout SET remedy = ?, started_at = ?, seen_at = CURRENT_TIMESTAMP" + KEY
                + " AND started_at <= ?";
        String renew = "UPDATE outbox_rollout SET seen_at = CURRENT_TIMESTAMP" + KEY;
        String insert =
                "INSERT INTO outbox_rollout (channel, consumer, type, remedy, started_at, expected_from, seen_at) VALUES (?, ?, ?, ?, ?, ?, CURRENT_TIMESTAMP)";
        if (sql.update(start, remedy.name(), started, channel, own.consumer(), type, started) == 0
                && sql.update(renew, channel, own.consumer(), type) == 0) {
            sql.update(insert, channel, own.consumer(), type, remedy.name(), started, started);
        }
    }

    /** A consumer that returns after a long time is expected to get events from its new start on. */
    void forgetOldGaps(Instant started) throws SQLException {
        sql.update(
                "UPDATE outbox_rollout SET expected_from = started_at, missed_until = NULL, replaces = NULL"
                        + " WHERE started_at = ? AND COALESCE(missed_until, expected_from) < ?",
                started,
                started.minus(RolloutRow.REPORTED));
    }

    /** The rows of nodes that have started later, and those with a gap. */
    List<RolloutRow> newerOrMissed(Instant started) throws SQLException {
        return select("started_at > ? OR missed_until > ?", started, started.minus(RolloutRow.REPORTED));
    }

    int missed(RolloutRow row, Instant until, @Nullable String replaces) throws SQLException {
        return sql.update(
                "UPDATE outbox_rollout SET missed_until = ?, replaces = COALESCE(?, replaces)" + KEY
                        + " AND COALESCE(missed_until, expected_from) < ?",
                until,
                replaces,
                row.events().channel(),
                row.consumer(),
                row.events().type(),
                until);
    }

    private List<RolloutRow> select(String condition, Object... parameters) throws SQLException {
        return sql.list(
                row -> new RolloutRow(
                        new Events(row.getString("channel"), row.getString("type")),
                        row.getString("consumer"),
                        Remedy.named(row.getString("remedy")),
                        requireNonNull(sql.instant(row, "started_at")),
                        requireNonNull(sql.instant(row, "seen_at")),
                        requireNonNull(sql.instant(row, "expected_from")),
                        sql.instant(row, "missed_until"),
                        row.getString("replaces")),
                "SELECT channel, consumer, type, remedy, started_at, seen_at, expected_from, missed_until, replaces"
                        + " FROM outbox_rollout WHERE " + condition + " ORDER BY channel, consumer, type",
                parameters);
    }
}
