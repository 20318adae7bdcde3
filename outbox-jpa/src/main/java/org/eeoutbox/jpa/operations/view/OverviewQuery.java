package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.internal.operations.DiagnosedOverview.Failing;
import org.eeoutbox.internal.payload.Subtypes;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.EventReader;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Scans;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.operations.view.ChannelFacts.Counts;
import org.eeoutbox.jpa.operations.view.ChannelFacts.Pause;
import org.eeoutbox.jpa.operations.view.ChannelWaits.Events;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.backlog.RequestedWaits;
import org.eeoutbox.jpa.store.presence.NodeReports;
import org.eeoutbox.jpa.store.presence.SubscriptionTable;
import org.eeoutbox.jpa.store.presence.WrongDestination;
import org.eeoutbox.jpa.store.rollout.RolloutTable;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.ConsumerPause;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.Nullable;

/**
 * Reads each row's facts for {@link StatusRules}. Reads the history only after a node has had a wrong destination.
 *
 * @param stopped the channels that no relay claims because a consumer is paused
 * @param consumers those that nodes have reported
 */
public record OverviewQuery(
        Sql sql,
        Instant now,
        Map<String, ConsumerPause> stopped,
        List<SubscriptionTable.Row> consumers,
        NodeReports reports) {

    /** An older event is late. */
    public static final Duration MAX_LAG = Duration.ofMinutes(1);

    /** An aggregate that is catching up after a block, waits for a catch-up, or is in a slow call, has a row in outbox_blocked but is healthy. */
    private static final String UNHEALTHY = " AND NOT EXISTS"
            + " (SELECT 1 FROM outbox_waiting w WHERE w.id = b.event_id AND (w.reason IN ('" + Waiting.RESUMING
            + "', '" + Waiting.RUNNING + "') OR w.error LIKE '%" + ReprocessRequest.BEHIND_CATCH_UP + "'))";

    private record Registration(
            int shards, boolean external, @Nullable Instant pausedSince, boolean catchingUp) {}

    /** See {@link DiagnosedOverview.Source#diagnose}. */
    public DiagnosedOverview read(Map<String, String> busiest) throws SQLException {
        Map<String, Registration> registered = new HashMap<>();
        sql.forEach(
                row -> registered.put(
                        row.getString("channel"),
                        new Registration(
                                row.getInt("shard_count"),
                                row.getBoolean("is_external"),
                                sql.instant(row, "paused_since"),
                                sql.instant(row, "catch_up_since") != null)),
                "SELECT channel, " + Publisher.SHARDS + " AS shard_count, "
                        + sql.syntax().asValue(Publisher.EXTERNAL.condition())
                        + " AS is_external, paused_since, catch_up_since FROM outbox_channel");
        Set<String> names = new TreeSet<>(registered.keySet());
        for (StateTable table : StateTable.LIVE) {
            names.addAll(Scans.distinct(sql, table.tableName(), "channel"));
        }
        for (SubscriptionTable.Row row : consumers) {
            // Such a pause stops no channel that has a row, since the events stay in the broker.
            if (!row.subscription().local()) {
                names.addAll(row.stoppedChannels());
            }
        }
        List<DiagnosedOverview.Row> rows = new ArrayList<>();
        StatusRow.Index all = index(names, registered);
        for (ChannelFacts own : all.facts().values()) {
            // A broker's consumer that does not park has a row only while it is in trouble.
            if (names.contains(own.name()) || all.troubled().contains(own.name())) {
                rows.add(row(new StatusRow(own, all), busiest.get(own.name())));
            }
        }
        return new DiagnosedOverview(
                now,
                rows,
                reports.summaries(),
                reports.keptWhileDown().stream().map(this::whyKept).toList());
    }

    private String whyKept(ConsumerReport last) {
        boolean mayBeRetired =
                reports.latest(last.ownChannel()).orElseThrow().node().mayBeRetired(now);
        return "The consumer '" + last.consumer() + "' of the channel '" + last.channel()
                + "' has run beside nodes without it, so it may belong to another application. Its events are parked"
                + " until it returns" + (mayBeRetired ? ", or until you forget it." : ".");
    }

    private StatusRow.Index index(Set<String> names, Map<String, Registration> registered) throws SQLException {
        StatusRow.Index all = new StatusRow.Index(
                new TreeMap<>(),
                new TreeMap<>(),
                new HashSet<>(),
                reports.registry(),
                new RolloutTable(sql).showsTenantStores());
        consumers.forEach(row -> all.subscriptions().put(row.subscription().ownChannel(), row));
        for (String name : names) {
            all.facts().put(name, read(name, registered.get(name)));
        }
        for (String name : reports.consumers()) {
            if (!names.contains(name)
                    && reports.latest(name).orElseThrow().consumer().intake().reception() != Reception.LOCAL) {
                all.facts().put(name, read(name, null));
            }
        }
        for (ChannelFacts own : all.facts().values()) {
            if (StatusRules.judge(new StatusRow(own, all)).severity().isOwnTrouble()) {
                all.troubled().add(own.name());
            }
        }
        return all;
    }

    private DiagnosedOverview.Row row(StatusRow row, @Nullable String busiest) throws SQLException {
        ChannelFacts own = row.own();
        Counts counts = own.counts();
        StatusRules.Verdict verdict = StatusRules.judge(row);
        StatusRule rule = verdict.rule();
        Events events = rule.events().in(own);
        Events failing = own.waits().failing();
        String originalId = events != null && Copies.isCopy(own.name())
                ? new EventReader(sql).headers(events.example().id()).get(ParkingChannel.ORIGINAL_ID)
                : null;
        return new DiagnosedOverview.Row(
                new ChannelStatus(
                        own.name(),
                        verdict.severity().state,
                        rule.advice().apply(new StatusAdvice(row, events, busiest)),
                        counts.pending(),
                        counts.waiting(),
                        counts.quarantined(),
                        counts.blocked(),
                        Optional.ofNullable(own.oldest()),
                        own.lag()),
                verdict.shownState(),
                verdict.severity().isReported(),
                rule.cause().code(),
                events == null ? null : events.example(),
                rule.commands().apply(new StatusCommands(row, events, originalId)),
                failing == null
                        ? null
                        : new Failing(
                                failing.count(),
                                failing.example().id(),
                                failing.failure().attempts()));
    }

    private ChannelFacts read(String channel, @Nullable Registration registration) throws SQLException {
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
        Pause pause = pause(channel, registration == null ? null : registration.pausedSince());
        CatchUpHold.Holder catchUp = registration != null && registration.catchingUp()
                ? new CatchUpHold(sql, channel).holder().orElse(null)
                : null;
        State unclaimed = null;
        ChannelWaits waits = ChannelWaits.NONE;
        if (registration == null) {
            boolean empty = pending.value() + waiting.value() + quarantined.value() == 0;
            if (empty && pause != null) {
                unclaimed = State.PAUSED;
            } else if (!empty || !reports.consumers().contains(channel)) {
                unclaimed = State.UNSERVED;
            }
        } else if (pause != null || catchUp != null) {
            unclaimed = State.PAUSED;
        } else if (registration.external()) {
            unclaimed = State.EXTERNAL;
        } else {
            waits = ChannelWaits.read(sql, now, channel, registration.shards());
        }
        Counts counts = new Counts(pending, waiting, quarantined, blocked);
        Events quarantine = quarantined.value() == 0 ? null : quarantine(channel, quarantined);
        return new ChannelFacts(
                channel,
                now,
                unclaimed,
                pause,
                catchUp,
                counts,
                oldest.orElse(null),
                lag,
                waits,
                quarantine,
                ReportedFacts.of(channel, reports),
                isServed(channel, waits.byKind().get(Failed.UNKNOWN_TYPE)),
                toReplay(channel));
    }

    private boolean isServed(String channel, @Nullable Events unknown) throws SQLException {
        if (unknown == null) {
            return false;
        }
        Map<String, String> headers =
                new EventReader(sql).headers(unknown.example().id());
        List<String> subtypes = Subtypes.of(EventMetadata.of(Map.of(), headers));
        return reports.registry()
                .isServed(channel, each -> each.takes(unknown.example().type(), subtypes));
    }

    private List<WrongDestination> toReplay(String channel) throws SQLException {
        List<WrongDestination> found = new ArrayList<>();
        for (WrongDestination each : reports.wrongDestinations(channel)) {
            if (each.node().isRunning(now) || sql.unlessDenied(each::isInHistory, false)) {
                found.add(each);
            }
        }
        return found;
    }

    private @Nullable Events quarantine(String channel, Count count) throws SQLException {
        String order = "e.channel, e.aggregatetype, e.aggregateid, e.position";
        return new EventReader(sql)
                .first(StateTable.QUARANTINED, Fragment.of("e.channel = ?", channel), order)
                .map(row -> new Events(count.value(), row.info()))
                .orElse(null);
    }

    private static Instant readySince(EventInfo event) {
        return event.waiting()
                .filter(waiting -> !isRequested(waiting))
                .flatMap(EventInfo.Waiting::until)
                .filter(event.occurredAt()::isBefore)
                .orElse(event.occurredAt());
    }

    /** There can be any number of waits that use no attempt, so they count towards the event's age. */
    private static boolean isRequested(EventInfo.Waiting waiting) {
        return RequestedWaits.includes(waiting.reason());
    }

    /** The channel's own pause, or else that of a consumer for which it waits. Refused pauses have a detail in the audit log. */
    private @Nullable Pause pause(String channel, @Nullable Instant since) throws SQLException {
        if (since == null) {
            ConsumerPause pause = stopped.get(channel);
            return pause == null ? null : new Pause(pause.consumer(), pause.since(), pause.actor(), pause.reason());
        }
        Optional<Pause> audited = sql.first(
                row -> new Pause(null, since, row.getString("actor"), row.getString("reason")),
                "SELECT actor, reason FROM outbox_audit WHERE at >= ? AND channel = ? AND action = 'pause'"
                        + " AND detail IS NULL ORDER BY at" + sql.syntax().limit(1),
                since,
                channel);
        return audited.orElse(new Pause(null, since, null, null));
    }

    private Optional<EventInfo> oldest(String channel) throws SQLException {
        List<EventInfo> heads = new ArrayList<>();
        for (Optional<LocatedEvent> head = headAfter(channel, -1);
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
                        .map(LocatedEvent::info)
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

    private Optional<LocatedEvent> headAfter(String channel, int shard) throws SQLException {
        return new EventReader(sql)
                .first(
                        StateTable.PENDING,
                        Fragment.of("e.channel = ? AND e.shard > ?", channel, shard),
                        "e.channel, e.shard, e.position");
    }
}
