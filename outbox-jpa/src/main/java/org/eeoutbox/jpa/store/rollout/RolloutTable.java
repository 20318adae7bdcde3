package org.eeoutbox.jpa.store.rollout;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.MissedEvents.Events;
import org.eeoutbox.internal.consumer.MissedEvents.Gap;
import org.eeoutbox.internal.consumer.MissedEvents.Interest;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.ConsumerGap;
import org.eeoutbox.operations.EventCriteria;
import org.jspecify.annotations.Nullable;

/** Reads and writes outbox_rollout, which records the events that new consumers miss during a rolling deployment. */
public record RolloutTable(Sql sql) {

    private static final String KEY = " WHERE channel = ? AND consumer = ? AND type = ?";

    /**
     * Returns the periods in which running consumers have missed events. Empty if the operator may not read them.
     */
    public List<ConsumerGap> gaps() throws SQLException {
        return sql.unlessDenied(any -> reported().stream().map(Gap::report).toList(), List.of());
    }

    List<Gap> reported() throws SQLException {
        return GapReports.of(
                select("consumer IN (SELECT consumer FROM outbox_rollout WHERE missed_until IS NOT NULL)"));
    }

    /**
     * Returns the event types that a consumer accepts. Empty if it accepts all types, or if this store does not record
     * them.
     */
    public List<String> types(String channel, String consumer) throws SQLException {
        List<String> types = newest(channel, consumer).stream()
                .map(row -> row.events().type())
                .toList();
        return types.contains(MissedEvents.ANY_TYPE) ? List.of() : types;
    }

    /** Whether a node has recorded that its application has a database for each tenant. Only idempotent consumers show that. */
    public boolean showsTenantStores() throws SQLException {
        String query = "SELECT 1 FROM outbox_rollout WHERE remedy = ?";
        return sql.unlessDenied(any -> sql.exists(query, Remedy.CATCH_UP_IN_EACH_STORE.name()), false);
    }

    /** Whether a consumer is known to have processed events without storing their inbox keys. */
    public boolean hasEffectsWithoutKeys(String channel, String consumer) throws SQLException {
        return newest(channel, consumer).stream()
                .anyMatch(row -> row.remedy() == Remedy.REPROCESS || row.remedy() == Remedy.GAINED_INBOX);
    }

    /** Returns a consumer's rows, except those of event types that it no longer accepts. */
    List<RolloutRow> newest(String channel, String consumer) throws SQLException {
        List<RolloutRow> rows =
                sql.unlessDenied(any -> select("channel = ? AND consumer = ?", channel, consumer), List.of());
        return rows.stream()
                .filter(row -> row.isRunning()
                        || rows.stream().noneMatch(other -> other.startedAt().isAfter(row.startedAt())))
                .toList();
    }

    /** Clears the reports of missed events that a replay has covered completely, and returns their number. */
    public int replayed(EventCriteria criteria, Instant start) throws SQLException {
        return close(criteria, start, Fragment.of("remedy <> ?", Remedy.BROKER.name()));
    }

    /**
     * Clears one consumer's reports of missed events that its catch-up has covered completely, and returns their
     * number.
     */
    public int caughtUp(EventCriteria criteria, Set<String> types, Instant start, String consumer) throws SQLException {
        return close(
                criteria,
                start,
                Fragment.of("remedy <> ? AND consumer = ?", Remedy.BROKER.name(), consumer)
                        .and(types.isEmpty() ? Fragment.EMPTY : Fragment.in("type", types)));
    }

    /** Whether criteria leave out some events of their channel, type and period. */
    public static boolean selectsSingleEvents(EventCriteria criteria) {
        return Stream.of(
                        criteria.tenant(),
                        criteria.consumer(),
                        criteria.aggregateType(),
                        criteria.aggregateId(),
                        criteria.id(),
                        criteria.errorKind())
                .anyMatch(Optional::isPresent);
    }

    private int close(EventCriteria criteria, Instant start, Fragment rows) throws SQLException {
        if (selectsSingleEvents(criteria)) {
            return 0;
        }
        Instant until = criteria.until().filter(start::isAfter).orElse(start);
        Fragment covered = Fragment.of(
                        "expected_from >= ? AND missed_until < ?",
                        criteria.from().orElseThrow(),
                        until)
                .and(criteria.channel()
                        .map(name -> Fragment.of("channel = ?", name))
                        .orElse(Fragment.EMPTY))
                .and(criteria.type().map(name -> Fragment.of("type = ?", name)).orElse(Fragment.EMPTY));
        Fragment close = Fragment.of("UPDATE outbox_rollout SET expected_from = ?, missed_until = NULL", until)
                .where(covered.and(rows));
        return sql.unlessDenied(any -> sql.update(close), 0);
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

    /**
     * Clears old periods of missed events, so that a consumer that returns after a long time is expected to get events
     * only from its new start on.
     */
    void forgetOldGaps(Instant started) throws SQLException {
        sql.update(
                "UPDATE outbox_rollout SET expected_from = started_at, missed_until = NULL, replaces = NULL"
                        + " WHERE started_at = ? AND COALESCE(missed_until, expected_from) < ?",
                started,
                started.minus(RolloutRow.REPORTED));
    }

    /** Sets when a node with the consumer has last run. */
    void seen(Events events, String consumer, Instant time) throws SQLException {
        sql.update("UPDATE outbox_rollout SET seen_at = ?" + KEY, time, events.channel(), consumer, events.type());
    }

    /** The rows of the consumers that have run lately, or since a node's start. */
    List<RolloutRow> recent(Instant started) throws SQLException {
        return select("seen_at > ?", started.minus(RolloutRow.REPORTED));
    }

    /** Extends a row's gap. A possible rename is noted also if another node has recorded a later delivery. */
    void missed(RolloutRow row, Instant until, @Nullable String replaces) throws SQLException {
        Fragment key = Fragment.of(
                KEY, row.events().channel(), row.consumer(), row.events().type());
        sql.update(Fragment.of("UPDATE outbox_rollout SET missed_until = ?", until)
                .append(key)
                .append(" AND COALESCE(missed_until, expected_from) < ?", until));
        if (replaces != null && !replaces.equals(row.replaces())) {
            sql.update(Fragment.of("UPDATE outbox_rollout SET replaces = ?", replaces)
                    .append(key)
                    .append(" AND expected_from < ?", until));
        }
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
                        row.getString("replaces"),
                        requireNonNull(sql.instant(row, "read_at"))),
                "SELECT channel, consumer, type, remedy, started_at, seen_at, expected_from, missed_until, replaces, CURRENT_TIMESTAMP AS read_at"
                        + " FROM outbox_rollout WHERE " + condition + " ORDER BY channel, consumer, type",
                parameters);
    }
}
