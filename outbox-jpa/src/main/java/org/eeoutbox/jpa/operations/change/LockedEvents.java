package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.audit.NamedEvent;
import org.eeoutbox.jpa.operations.tables.Blocks;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.state.CatchUpQueue;
import org.eeoutbox.jpa.store.state.Transitions;
import org.eeoutbox.jpa.store.state.Transitions.Unblocked;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.spi.ShardId;

/**
 * Retries or discards waiting and quarantined events of one shard, as they were read under its lock. The number of statements does
 * not depend on the number of events, but only on the aggregates that a discard lets continue. For one action in one transaction.
 */
final class LockedEvents {

    private final Session session;
    private final ShardId shard;
    private final List<NamedEvent> events;
    private final Set<UUID> blockers;

    private LockedEvents(Session session, ShardId shard, List<EventInfo> rows) throws SQLException {
        this.session = session;
        this.shard = shard;
        this.events = NamedEvent.readAll(session, rows);
        List<AggregateKey> ordered = rows.stream()
                .filter(row -> row.sequence().isPresent())
                .map(EventInfo::aggregate)
                .toList();
        this.blockers = Blocks.blockers(session.sql(), shard.channel(), ordered);
    }

    /** One event, which the caller has read under its lock. */
    static LockedEvents of(Session session, LocatedEvent row) throws SQLException {
        return new LockedEvents(session, row.shardId(), List.of(row.info()));
    }

    /**
     * Locks the shard of some listed events and reads them again, since a relay or an operator may have changed them.
     *
     * @param listed at least one event, in the order in which they are to be handled
     * @param stillApplies decides by an event as it was listed and as it is now whether the action includes it
     */
    static LockedEvents lock(Session session, List<LocatedEvent> listed, BiPredicate<EventInfo, EventInfo> stillApplies)
            throws SQLException {
        ShardId shard = listed.get(0).shardId();
        session.lock(shard);
        Map<UUID, LocatedEvent> current =
                session.events().live(listed.stream().map(LocatedEvent::id).toList());
        List<EventInfo> rows = new ArrayList<>();
        for (LocatedEvent before : listed) {
            LocatedEvent now = current.get(before.id());
            if (now != null && now.shardId().equals(shard) && stillApplies.test(before.info(), now.info())) {
                rows.add(now.info());
            }
        }
        return new LockedEvents(session, shard, rows);
    }

    /** The events as they were before the action. */
    List<EventInfo> rows() {
        return events.stream().map(NamedEvent::row).toList();
    }

    /** Whether an event is quarantined, and its aggregate has continued without it. */
    boolean isSkipped(EventInfo event) {
        return EventActions.isQuarantined(event) && event.sequence().isPresent() && !blocks(event);
    }

    private boolean blocks(EventInfo event) {
        return event.sequence().isPresent() && blockers.contains(event.id());
    }

    /** Gives each event all its attempts again, beginning now. A skipped event is sent like a replay, so that it cannot block its aggregate again. */
    List<Decision> retry() throws SQLException {
        Transitions transitions = session.transitions(shard);
        transitions.restartAttempts(ids(event -> !EventActions.isQuarantined(event)));
        // Skipped events come first, so that they are not due later than the events that have overtaken them.
        transitions.requeue(ids(this::isSkipped), Waiting.REPLAY);
        transitions.requeue(ids(event -> EventActions.isQuarantined(event) && !isSkipped(event)), Waiting.RETRY);
        String retried = "will be retried " + session.soon(shard.channel());
        return events.stream()
                .map(event -> event.done(retried + orderOfRetry(event.row())))
                .toList();
    }

    private String orderOfRetry(EventInfo event) {
        if (isSkipped(event)) {
            return ", out of order: its aggregate has skipped it.";
        }
        return EventActions.isQuarantined(event) && blocks(event) ? ", followed by its successors." : ".";
    }

    /** Makes waiting events due, and leaves their attempts. There is no decision about an event that was due already. */
    List<Decision> makeDue() throws SQLException {
        Set<UUID> changed = new HashSet<>(session.transitions(shard).makeDue(ids(event -> true)));
        return events.stream()
                .filter(event -> changed.contains(event.row().id()))
                .map(event -> event.done("is due for its retry."))
                .toList();
    }

    /**
     * Deletes the events, and unblocks the aggregates that they have blocked.
     *
     * @param pending the pending successors of a single event; 0 for many events, whose successors would be too costly to count
     */
    List<Decision> discard(int pending) throws SQLException {
        Transitions transitions = session.transitions(shard);
        for (EventState state : List.of(EventState.QUARANTINED, EventState.WAITING)) {
            List<UUID> ids = ids(event -> event.state() == state);
            if (!ids.isEmpty()) {
                transitions.discard(ids, state);
            }
        }
        Set<BlockedAggregates.Key> resumed = new HashSet<>();
        List<Decision> decisions = new ArrayList<>();
        for (NamedEvent named : events) {
            EventInfo event = named.row();
            DiscardedEvent discarded = new DiscardedEvent(named);
            var key = new BlockedAggregates.Key(
                    event.aggregate().type(), event.aggregate().id());
            if (discarded.isRequest() && resumed.add(key)) {
                new CatchUpQueue(session.sql(), shard.channel(), key).resume();
            }
            Unblocked freed = blocks(event)
                    ? EventActions.withPending(transitions.skip(event.aggregate(), event.id()), pending)
                    : Unblocked.NONE;
            decisions.add(discarded.decision(freed));
        }
        return decisions;
    }

    private List<UUID> ids(Predicate<EventInfo> condition) {
        return rows().stream().filter(condition).map(EventInfo::id).toList();
    }
}
