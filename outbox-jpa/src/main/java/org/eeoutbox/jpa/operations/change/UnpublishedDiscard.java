package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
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
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.audit.NamedEvent;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.StateTable;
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
 * <p>Each transaction locks a shard, and then reads and deletes the events of one of the {@link DiscardSteps}, in whichever table
 * relays and earlier steps have left them.
 */
public final class UnpublishedDiscard {

    /** One transaction's result, with the steps that remain. */
    private record Step(DiscardSteps rest, List<EventInfo> deleted, List<String> passedOver, int gaps) {}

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
            for (List<UUID> chunk : Chunks.of(ids, DiscardSteps.SIZE)) {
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
        DiscardSteps rest = DiscardSteps.of(shard, selection);
        while (!rest.isFinished()) {
            DiscardSteps steps = rest;
            Step step = operator.run("discard events", intent.dryRun(), session -> step(session, steps));
            rest = step.rest();
            count(step);
            progress.accept(new BulkOutcome(matched, done, passedOver));
        }
    }

    private Step step(Session session, DiscardSteps known) throws SQLException {
        ShardId shard = known.shard();
        String obstacle = lock(session, shard);
        DiscardSteps steps = known.listed(session.sql());
        List<EventInfo> chosen = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (EventInfo event : read(session, steps)) {
            if (obstacle != null) {
                reasons.add(obstacle);
            } else if (EventActions.waitsFor(event, Waiting.REPLAY)) {
                // Its time is the original's, so it may be newer than the preview.
                reasons.add("an operator has asked to send them again; discard them by ID");
            } else {
                chosen.add(event);
            }
        }
        List<NamedEvent> named = NamedEvent.readAll(session, chosen);
        QueueRemoval.Result result = new QueueRemoval(session.sql(), session.dialect(), shard)
                .remove(chosen, steps.selection(), steps.endOfNext());
        ChannelConsumers consumers = ChannelConsumers.read(session);
        List<EventInfo> deleted = new ArrayList<>();
        List<Decision> decisions = new ArrayList<>();
        for (NamedEvent event : named) {
            if (result.deleted().contains(event.row().id())) {
                Decision decision = new DiscardedEvent(event).decision(Unblocked.NONE);
                decisions.add(consumers.explainLoss(decision, "deleted", List.of()));
                deleted.add(event.row());
            } else {
                reasons.add("published meanwhile");
            }
        }
        Audit.writeAll(session, "discard", intent, decisions);
        boolean excused = Copies.isCopy(shard.channel());
        return new Step(steps.next(), deleted, reasons, excused ? 0 : result.gaps());
    }

    /** Reads the current step's events under their lock. Scheduled events are in no shard, so their own rows are locked. */
    private static List<EventInfo> read(Session session, DiscardSteps steps) throws SQLException {
        // A sudden backlog outdates the planner's statistics, and rows must still be found by their indexes.
        session.dialect().prepareSettlement(session.sql(), SqlRunner.IDLE_TIMEOUT);
        if (steps.shard().shard() == ScheduledEvents.SHARD) {
            session.lockScheduled(steps.ids());
        }
        List<EventInfo> events = new ArrayList<>();
        for (StateTable table : StateTable.LIVE) {
            session.events().list(table, steps.rows(), "", Integer.MAX_VALUE).stream()
                    .sorted(Comparator.comparingLong(LocatedEvent::position))
                    .forEach(row -> events.add(row.info()));
        }
        return events;
    }

    /** Locks the shard, or returns why its events cannot be discarded. */
    private static @Nullable String lock(Session session, ShardId shard) throws SQLException {
        if (shard.shard() == ScheduledEvents.SHARD) {
            return null;
        }
        boolean served = session.lockIfServed(shard);
        if (session.isReadExternally(shard.channel())) {
            return "an external reader publishes them from the WAL, even if they are deleted";
        }
        return served ? null : "no relay has registered their channel";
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
