package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.EventReader;
import org.eeoutbox.jpa.operations.tables.EventRow;
import org.eeoutbox.jpa.operations.tables.Scans;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.backlog.RequestedWaits;
import org.eeoutbox.jpa.store.copies.SubscriptionTable;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.ConsumerPause;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.Overview;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.Nullable;

/**
 * Derives each channel's state from the tables. Never reads history.
 *
 * @param stopped the channels that no relay claims because a consumer is paused
 * @param consumers those that nodes have reported
 */
public record OverviewQuery(
        Sql sql, Instant now, Map<String, ConsumerPause> stopped, List<SubscriptionTable.Row> consumers) {

    private static final Duration MAX_LAG = Duration.ofMinutes(1);

    /** Such a failure uses no attempt, so its event never reaches the quarantine. */
    private static final String STORE_FAILURE = OutboxStoreException.class.getSimpleName();

    /** An aggregate that is catching up after a block, or is in a slow call, has a row in outbox_blocked but is healthy. */
    private static final String UNHEALTHY = " AND NOT EXISTS"
            + " (SELECT 1 FROM outbox_waiting w WHERE w.id = b.event_id AND w.reason IN ('" + Waiting.RESUMING
            + "', '" + Waiting.RUNNING + "'))";

    private record Registration(
            int shards, boolean external, @Nullable Instant pausedSince) {}

    private record Verdict(State state, String reason) {}

    public Overview read() throws SQLException {
        Map<String, Registration> registered = new HashMap<>();
        sql.forEach(
                row -> registered.put(
                        row.getString("channel"),
                        new Registration(
                                row.getInt("shard_count"),
                                row.getBoolean("is_external"),
                                sql.instant(row, "paused_since"))),
                "SELECT channel, " + Publisher.SHARDS + " AS shard_count, "
                        + sql.syntax().asValue(Publisher.EXTERNAL.condition())
                        + " AS is_external, paused_since FROM outbox_channel");
        Set<String> names = new TreeSet<>(registered.keySet());
        for (StateTable table : StateTable.LIVE) {
            names.addAll(Scans.distinct(sql, table.tableName(), "channel"));
        }
        List<ChannelStatus> channels = new ArrayList<>();
        for (String name : names) {
            channels.add(status(name, registered.get(name)));
        }
        return new Overview(now, channels);
    }

    private ChannelStatus status(String channel, @Nullable Registration registration) throws SQLException {
        String byAggregate = " WHERE channel = ? ORDER BY aggregatetype, aggregateid, position";
        Count pending = Scans.count(sql, "outbox_event WHERE channel = ? ORDER BY shard, position", channel);
        Count waiting = Scans.count(sql, "outbox_waiting" + byAggregate, channel);
        Count quarantined = Scans.count(sql, "outbox_quarantine" + byAggregate, channel);
        String held = "outbox_blocked b WHERE channel = ? AND " + sql.syntax().asCondition("held");
        Count blocked = Scans.count(sql, held + UNHEALTHY + " ORDER BY shard", channel);
        Optional<EventInfo> oldest = oldest(channel);
        // A node's clock may be ahead of the database's.
        Duration lag = oldest.map(event -> Duration.between(readySince(event), now))
                .filter(age -> !age.isNegative())
                .orElse(Duration.ZERO);
        Verdict verdict =
                verdict(channel, registration, oldest.flatMap(event -> lateness(event, lag)), quarantined, blocked);
        return new ChannelStatus(
                channel,
                verdict.state(),
                withBypassedPauses(verdict.reason(), channel),
                pending,
                waiting,
                quarantined,
                blocked,
                oldest,
                lag);
    }

    /** The reason may end with an operator's own words.*/
    private String withBypassedPauses(String reason, String channel) {
        StringBuilder notes = new StringBuilder();
        for (SubscriptionTable.Row row : consumers) {
            Subscription own = row.subscription();
            if (row.bypassed()
                    && row.pause().isPresent()
                    && (own.channel().equals(channel) || own.ownChannel().equals(channel))) {
                notes.append(" A deployment without the paused consumer '" + own.consumer()
                        + "' delivers the channel to its own consumers.");
            }
        }
        return notes.isEmpty() || reason.endsWith(".") ? reason + notes : reason + "." + notes;
    }

    private static Instant readySince(EventInfo event) {
        return event.waiting()
                .filter(waiting -> !isRequested(waiting))
                .flatMap(EventInfo.Waiting::until)
                .filter(event.occurredAt()::isBefore)
                .orElse(event.occurredAt());
    }

    /** A consumer can ask for any number of waits, so they count towards the event's age. */
    private static boolean isRequested(EventInfo.Waiting waiting) {
        return waiting.reason().equals(Failed.RETRY_AFTER);
    }

    private static Optional<String> lateness(EventInfo oldest, Duration lag) {
        if (lag.compareTo(MAX_LAG) <= 0) {
            return Optional.empty();
        }
        if (oldest.waiting().filter(OverviewQuery::isRequested).isPresent()) {
            return Optional.of("An event that waits at its consumer's request, or for its tenant, is " + lag.toSeconds()
                    + " s old.");
        }
        return Optional.of(
                oldest.waiting().isPresent()
                        ? "The waiting event " + oldest.id() + " is " + lag.toSeconds() + " s overdue."
                        : "The oldest pending event, " + oldest.id() + ", is " + lag.toSeconds() + " s old.");
    }

    private Verdict verdict(
            String channel,
            @Nullable Registration registration,
            Optional<String> lateness,
            Count quarantined,
            Count blocked)
            throws SQLException {
        if (registration == null) {
            return new Verdict(State.UNSERVED, "No relay has registered this channel.");
        }
        if (registration.pausedSince() != null) {
            return new Verdict(State.PAUSED, pause(channel, registration.pausedSince()));
        }
        ConsumerPause pause = stopped.get(channel);
        if (pause != null) {
            return new Verdict(
                    State.PAUSED,
                    "The consumer '" + pause.consumer() + "' was paused at "
                            + pause.since().truncatedTo(ChronoUnit.SECONDS) + " by " + pause.actor() + ": "
                            + pause.reason());
        }
        if (registration.external()) {
            return new Verdict(State.EXTERNAL, "An external reader publishes this channel.");
        }
        if (lateness.isPresent()) {
            return new Verdict(State.LAGGING, lateness.get());
        }
        Map<String, Long> kinds = scheduledKinds(channel, registration.shards());
        Optional<String> stuck = firstOld(channel, registration.shards(), kinds, STORE_FAILURE)
                .map(id -> " Event " + id + " is retried without limit, because the outbox's tables fail for it."
                        + " Another session may hold its inbox key.");
        Optional<String> slow = firstOld(channel, registration.shards(), kinds, Failed.RUNNING)
                .map(id -> " Event " + id + " is over a minute old, and in a slow call.");
        String notes = stuck.orElse("")
                + slow.orElse("")
                + note("Events in slow calls", kinds.get(Failed.RUNNING))
                + note(
                        "Events waiting at their consumer's request or for an unavailable tenant",
                        kinds.get(Failed.RETRY_AFTER))
                + note("Events waiting for a deployment that knows their type", kinds.get(Failed.UNKNOWN_TYPE))
                + note("Events whose tenant has another store, or no known one", kinds.get(Failed.WRONG_STORE));
        return quarantined.value() + blocked.value() > 0
                        || stuck.isPresent()
                        || kinds.containsKey(Failed.UNKNOWN_TYPE)
                        || kinds.containsKey(Failed.WRONG_STORE)
                ? new Verdict(
                        State.DEGRADED,
                        "Quarantined events: " + quarantined + ". Blocked aggregates: " + blocked + "." + notes)
                : new Verdict(State.OK, "No event is late, blocked or quarantined." + notes);
    }

    private static String note(String label, @Nullable Long count) {
        return count == null ? "" : " " + label + ": " + count + ".";
    }

    /** Counts by error kind, among the first events that have a due time. */
    private Map<String, Long> scheduledKinds(String channel, int shards) throws SQLException {
        Map<String, Long> kinds = new HashMap<>();
        sql.forEach(
                row -> kinds.put(row.getString("error_kind"), row.getLong("total")),
                "SELECT error_kind, COUNT(*) AS total FROM (SELECT error_kind FROM " + waitingIn(shards)
                        + " AND available_at >= ?" + sql.syntax().limit(Scans.CAP)
                        + ") w WHERE error_kind IS NOT NULL GROUP BY error_kind",
                channel,
                now.minus(MAX_LAG));
        return kinds;
    }

    /** A waiting event with this kind of error that is over a minute old, among the events that {@code kinds} counts. */
    private Optional<UUID> firstOld(String channel, int shards, Map<String, Long> kinds, String kind)
            throws SQLException {
        if (!kinds.containsKey(kind)) {
            return Optional.empty();
        }
        return sql.first(
                row -> sql.uuid(row, "id"),
                "SELECT id FROM (SELECT id, error_kind, occurred_at FROM " + waitingIn(shards)
                        + " AND available_at >= ?"
                        + sql.syntax().limit(Scans.CAP)
                        + ") w WHERE error_kind = ? AND occurred_at < ? ORDER BY occurred_at"
                        + sql.syntax().limit(1),
                channel,
                now.minus(MAX_LAG),
                kind,
                now.minus(MAX_LAG));
    }

    private static String waitingIn(int shards) {
        String all = IntStream.range(0, shards).mapToObj(Integer::toString).collect(Collectors.joining(","));
        return "outbox_waiting WHERE channel = ? AND shard IN (" + all + ")";
    }

    /** The audit entry may have expired. Refused pauses have a detail. */
    private String pause(String channel, Instant since) throws SQLException {
        Optional<String> cause = sql.first(
                row -> " by " + row.getString("actor") + ": " + row.getString("reason"),
                "SELECT actor, reason FROM outbox_audit WHERE at >= ? AND channel = ? AND action = 'pause'"
                        + " AND detail IS NULL ORDER BY at" + sql.syntax().limit(1),
                since,
                channel);
        return "Paused at " + since.truncatedTo(ChronoUnit.SECONDS) + cause.orElse(".");
    }

    private Optional<EventInfo> oldest(String channel) throws SQLException {
        List<EventInfo> heads = new ArrayList<>();
        for (Optional<EventRow> head = headAfter(channel, -1);
                head.isPresent();
                head = headAfter(channel, head.get().shard())) {
            heads.add(head.get().info());
        }
        for (Optional<Integer> shard = waitingShardAfter(channel, ScheduledEvents.SHARD - 1);
                shard.isPresent();
                shard = waitingShardAfter(channel, shard.get())) {
            firstDue(channel, shard.get()).ifPresent(heads::add);
            oldestRequestedWait(channel, shard.get()).ifPresent(heads::add);
        }
        return heads.stream().min(Comparator.comparing(OverviewQuery::readySince));
    }

    private Optional<Integer> waitingShardAfter(String channel, int shard) throws SQLException {
        return sql.first(
                row -> row.getInt("shard"),
                "SELECT shard FROM outbox_waiting WHERE channel = ? AND shard > ? ORDER BY channel, shard"
                        + sql.syntax().limit(1),
                channel,
                shard);
    }

    private Optional<EventInfo> firstDue(String channel, int shard) throws SQLException {
        return firstWaiting(
                Fragment.of("e.channel = ? AND e.shard = ? AND e.available_at <= ?", channel, shard, now),
                "e.channel, e.shard, e.available_at, e.position");
    }

    private Optional<EventInfo> firstWaiting(Fragment condition, String order) throws SQLException {
        return new EventReader(sql)
                .list(StateTable.WAITING, condition, order, 1).stream()
                        .map(EventRow::info)
                        .findFirst();
    }

    private Optional<EventInfo> oldestRequestedWait(String channel, int shard) throws SQLException {
        Optional<UUID> id = sql.first(
                row -> sql.uuid(row, "id"),
                "SELECT id" + RequestedWaits.in(sql.syntax(), shard) + " ORDER BY occurred_at"
                        + sql.syntax().limit(1),
                channel);
        return id.isEmpty() ? Optional.empty() : firstWaiting(Fragment.of("e.id = ?", id.get()), "");
    }

    private Optional<EventRow> headAfter(String channel, int shard) throws SQLException {
        return new EventReader(sql)
                .first(
                        StateTable.PENDING,
                        Fragment.of("e.channel = ? AND e.shard > ?", channel, shard),
                        "e.channel, e.shard, e.position");
    }
}
