package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.presence.NodeReports;
import org.eeoutbox.jpa.store.state.QueueRemoval;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.jpa.store.state.Transitions.Unblocked;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.DiscardReport;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/**
 * Discards events in all unpublished states. For one run.
 *
 * <p>Each transaction locks a shard, and then selects and deletes the next range of positions in all three tables. An event keeps its
 * position when it moves between them, so it is met once, whatever relays and earlier steps do to it.
 */
public final class UnpublishedDiscard {

    private static final int STEP = 500;

    /** One transaction's result. {@code end} is the last position that it has covered. */
    private record Step(long end, List<EventInfo> deleted, List<String> passedOver, int gaps) {}

    private final Operator operator;
    private final Intent intent;
    private final Consumer<BulkOutcome> progress;

    private final Map<String, Long> deletedByState = new TreeMap<>();
    private final Map<String, Long> passedOver = new TreeMap<>();
    private final Set<String> channels = new TreeSet<>();
    private long matched;
    private long done;
    private long gaps;

    public UnpublishedDiscard(Operator operator, Intent intent, Consumer<BulkOutcome> progress) {
        this.operator = operator;
        this.intent = intent;
        this.progress = progress;
    }

    public DiscardReport run(EventCriteria criteria) {
        if (criteria.state() == EventState.PUBLISHED) {
            throw new OutboxOperationException("Published events cannot be discarded. Erase them instead.");
        }
        if (criteria.errorKind().isPresent() || criteria.isScheduled()) {
            throw new OutboxOperationException(
                    "Unpublished events cannot be discarded by their error kind or schedule, which may change"
                            + " after the preview. Select them by channel, type, aggregate or time.");
        }
        Instant now = operator.now();
        Instant until = criteria.until().filter(now::isAfter).orElse(now);
        Fragment selection = operator.run("find events", session -> EventQuery.inAnyState(session, criteria))
                .and("e.occurred_at < ?", until);
        discardAll(selection, channel -> !Copies.isCopy(channel));
        // An event can be parked until its own row is deleted, so copies come last. The newer ones go first,
        // since deleting the copy that blocks them would release them to their consumer.
        CopiesOutsideSelection copies =
                operator.run("find parked events", session -> CopiesOutsideSelection.find(session, criteria, until));
        copies.toDelete().forEach((shard, ids) -> {
            for (List<UUID> chunk : Chunks.of(ids, STEP)) {
                discardIn(shard, Fragment.in("e.id", chunk));
            }
        });
        discardAll(selection, Copies::isCopy);
        return operator.run("list the registered consumers", session -> report(session, until, copies.notes()));
    }

    private void discardAll(Fragment selection, Predicate<String> onChannel) {
        // Scheduled events come first, since they move to another shard when they are due.
        for (String shards : List.of("e.shard = ?", "e.shard <> ?")) {
            for (ShardId shard : shardsWith(selection.and(shards, ScheduledEvents.SHARD))) {
                if (onChannel.test(shard.channel())) {
                    discardIn(shard, selection);
                }
            }
        }
    }

    /** Uses one statement, which sees a moving row in one of the tables. */
    private List<ShardId> shardsWith(Fragment condition) {
        List<Fragment> selects = StateTable.LIVE.stream()
                .map(table -> Fragment.of("SELECT e.channel, e.shard FROM " + table.tableName() + " e")
                        .where(condition))
                .toList();
        Fragment query = Fragment.join(" UNION ", selects).append(" ORDER BY 1, 2");
        return operator.run(
                "find events",
                session -> session.sql().list(row -> new ShardId(row.getString(1), row.getInt(2)), query));
    }

    private void discardIn(ShardId shard, Fragment selection) {
        long covered = Long.MIN_VALUE;
        while (covered < Long.MAX_VALUE) {
            long after = covered;
            Step step =
                    operator.run("discard events", intent.dryRun(), session -> step(session, shard, selection, after));
            covered = step.end();
            count(step);
            progress.accept(new BulkOutcome(matched, done, passedOver));
        }
    }

    private Step step(Session session, ShardId shard, Fragment selection, long after) throws SQLException {
        String obstacle = lock(session, shard);
        Fragment ahead = selection.and(
                "e.channel = ? AND e.shard = ? AND e.position > ?", shard.channel(), shard.shard(), after);
        long end = endOfStep(session, ahead);
        List<DiscardedEvent> chosen = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (StateTable table : StateTable.LIVE) {
            for (LocatedEvent row :
                    session.events().list(table, ahead.and("e.position <= ?", end), "e.position", Integer.MAX_VALUE)) {
                if (obstacle != null) {
                    reasons.add(obstacle);
                } else if (EventActions.waitsFor(row.info(), Waiting.REPLAY)) {
                    // Its time is the original's, so it may be newer than the preview.
                    reasons.add("an operator has asked to send them again; discard them by ID");
                } else if (shard.shard() != ScheduledEvents.SHARD || session.lockScheduled(row.id())) {
                    chosen.add(DiscardedEvent.read(session, row));
                }
            }
        }
        QueueRemoval.Result result = new QueueRemoval(session.sql(), session.dialect(), shard)
                .remove(chosen.stream().map(event -> event.row().info()).toList(), selection);
        ChannelConsumers consumers = ChannelConsumers.read(session);
        List<EventInfo> deleted = new ArrayList<>();
        for (DiscardedEvent event : chosen) {
            if (result.deleted().contains(event.row().id())) {
                Audit.write(
                        session,
                        "discard",
                        intent,
                        consumers.explainLoss(event.decision(Unblocked.NONE), "deleted", List.of()));
                deleted.add(event.row().info());
            } else {
                reasons.add("published meanwhile");
            }
        }
        boolean excused = Copies.isCopy(shard.channel());
        return new Step(end, deleted, reasons, excused ? 0 : result.gaps());
    }

    /** Locks the shard, or returns why its events cannot be discarded. Scheduled events are locked one by one. */
    private static @Nullable String lock(Session session, ShardId shard) throws SQLException {
        if (shard.shard() == ScheduledEvents.SHARD) {
            return null;
        }
        boolean served = session.lockIfServed(shard);
        if (session.sql()
                .exists(
                        "SELECT 1 FROM outbox_channel WHERE channel = ? AND " + Publisher.EXTERNAL.condition(),
                        shard.channel())) {
            return "an external reader publishes them from the WAL, even if they are deleted";
        }
        return served ? null : "no relay has registered their channel";
    }

    private static long endOfStep(Session session, Fragment ahead) throws SQLException {
        List<Long> positions = new ArrayList<>();
        for (StateTable table : StateTable.LIVE) {
            Fragment query = Fragment.of("SELECT e.position FROM " + table.tableName() + " e")
                    .where(ahead)
                    .append(" ORDER BY e.position" + session.sql().syntax().limit(STEP + 1));
            positions.addAll(session.sql().list(row -> row.getLong(1), query));
        }
        Collections.sort(positions);
        return positions.size() > STEP ? positions.get(STEP - 1) : Long.MAX_VALUE;
    }

    private void count(Step step) {
        for (EventInfo event : step.deleted()) {
            boolean scheduled =
                    EventActions.waitsFor(event, Waiting.SCHEDULED) || EventActions.waitsFor(event, Waiting.DELAYED);
            deletedByState.merge(
                    scheduled ? "scheduled" : event.state().name().toLowerCase(Locale.ROOT), 1L, Long::sum);
            channels.add(event.aggregate().channel());
        }
        step.passedOver().forEach(reason -> passedOver.merge(reason, 1L, Long::sum));
        done += step.deleted().size();
        matched += step.deleted().size() + step.passedOver().size();
        gaps += step.gaps();
    }

    private DiscardReport report(Session session, Instant until, List<String> remaining) throws SQLException {
        List<String> notes = new ArrayList<>();
        if (done > 0) {
            StringJoiner states = new StringJoiner(", ", "By state: ", ".");
            deletedByState.forEach((state, count) -> states.add(count + " " + state));
            notes.add(states.toString());
        }
        if (matched == 0 && remaining.isEmpty()) {
            notes.add("No unpublished event matches. Published events cannot be discarded.");
        }
        notes.addAll(remaining);
        NodeReports reports = session.consumers().reports();
        for (String channel : channels) {
            if (!runsNowhere(channel, reports)
                    && !session.isRelayPaused(channel)
                    && !session.stoppedChannels().containsKey(channel)) {
                String subject = ParkingChannel.parse(channel)
                        .map(parked -> "The consumer '" + parked.consumer())
                        .orElse("The channel '" + channel);
                notes.add(subject + "' is not paused, so matching events can be delivered before they are deleted.");
            }
        }
        if (gaps > 0) {
            notes.add("Aggregates that lose their newest event but keep an earlier unpublished one: " + gaps + "."
                    + " The next event that each of them fires follows a gap (OUTBOX-301), so order=reject rejects it."
                    + " A consumer that parks this channel's events in this database accepts it at its retry."
                    + " Any other needs order=warn, or a repair of its parked event.");
        }
        ChannelConsumers consumers = ChannelConsumers.read(session);
        return new DiscardReport(
                new BulkOutcome(matched, done, passedOver),
                until,
                channels.stream().map(consumers::of).toList(),
                notes);
    }

    /** Whether a channel holds the parked events of a consumer that, by the nodes' reports, no node runs. */
    private static boolean runsNowhere(String channel, NodeReports reports) {
        ParkingChannel parked = ParkingChannel.parse(channel).orElse(null);
        boolean nodesReport =
                !reports.running().isEmpty() || reports.latest(channel).isPresent();
        return parked != null
                && nodesReport
                && !reports.hasUnreported(parked.channel())
                && reports.runningWith(channel).isEmpty();
    }
}
