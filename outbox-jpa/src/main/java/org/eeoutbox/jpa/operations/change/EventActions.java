package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.operations.audit.AuditLog;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.audit.NamedEvent;
import org.eeoutbox.jpa.operations.tables.Blocks;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.backlog.RequestedWaits;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.jpa.store.state.Transitions.Unblocked;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.AesGcmProtector;
import org.jspecify.annotations.Nullable;

/** The operations on one event. Each reads the event again under its shard's lock, since a relay or an operator may have moved it. */
public final class EventActions {

    private static final String PAUSE_TO_REPAIR = "To repair this event, pause its channel first.";

    private static final String DISCARD_BY_FILTERS = "To discard this event while the earlier ones stay, select it with"
            + " filters, and use 'outboxctl discard --include-unpublished' or the console's 'Discard unpublished matches'.";

    private EventActions() {}

    /** Gives a quarantined event, or one that awaits a retry, all its attempts again, beginning now. */
    public static Decision republish(Session session, UUID id) throws SQLException {
        LocatedEvent row = locked(session, id);
        if (row != null && (isQuarantined(row.info()) || awaitsRetry(row.info()) || backsOff(session, row.info()))) {
            return LockedEvents.of(session, row).retry().get(0);
        }
        return rejected(session, id, row);
    }

    /** Deletes an event that is quarantined, awaits a retry, is its aggregate's next one, or waits without blocking another. */
    public static Decision discard(Session session, UUID id) throws SQLException {
        // The successors of a pending event have not been blocked.
        boolean wasPending = session.events()
                .first(StateTable.PENDING, Fragment.of("e.id = ?", id), "")
                .isPresent();
        LocatedEvent row = withdrawn(session, locked(session, id), Optional.empty());
        if (row != null
                && (isQuarantined(row.info())
                        || awaitsRetry(row.info())
                        || waitsAlone(row.info())
                        || isNext(row.info())
                        || isOverdueRetry(session, row.info()))) {
            int pending = wasPending ? 0 : Blocks.pendingBehind(session.sql(), row.aggregate());
            return LockedEvents.of(session, row).discard(pending).get(0);
        }
        Decision rejected = rejected(session, id, row);
        if (row != null && isQueued(row.info()) && hasRelay(session, row)) {
            return rejected.followedBy(DISCARD_BY_FILTERS);
        }
        return row != null && waitsFor(row.info(), Waiting.RETRY)
                ? rejected.followedBy("It can be discarded once that retry has failed, or is a minute overdue.")
                : rejected;
    }

    /** Adds the successors that were still pending. */
    static Unblocked withPending(Unblocked moved, int pending) {
        return new Unblocked(moved.count() + pending, moved.exact());
    }

    /** Replaces the content of an event that has failed or is its aggregate's next one, or of any on a paused channel. */
    public static Decision repair(Session session, UUID id, Repair repair) throws SQLException {
        EventRepair change = new EventRepair(session, repair);
        if (change.labelsClearTextAsEncrypted(id)) {
            return Decision.rejected(
                    "Event " + id + " would have the content type " + AesGcmProtector.CONTENT_TYPE
                            + " and a payload that is not encrypted. Encrypt it with AesGcmProtector.protect first.",
                    null,
                    id);
        }
        LocatedEvent stored = locked(session, id);
        if (stored != null && change.isOutdated(stored.info())) {
            String earlier = change.lastRepair(id)
                    .map(last -> " It was last repaired " + last + ".")
                    .orElse("");
            return NamedEvent.read(session, stored.info())
                    .rejected("was not repaired, because its content has changed since you read it." + earlier
                            + " Read it again, and repeat your change there.");
        }
        LocatedEvent row = withdrawn(session, stored, Optional.of(Duration.ZERO));
        if (row == null
                || !(isRepairable(row.info())
                        || session.isRelayPaused(row.aggregate().channel()))) {
            Decision rejected = rejected(session, id, row);
            return row != null && hasRelay(session, row) ? rejected.followedBy(PAUSE_TO_REPAIR) : rejected;
        }
        boolean same = change.changesNothing(row.info());
        Optional<String> changes = change.applyTo(row.info());
        if (changes.isEmpty()) {
            return rejected(session, id, null);
        }
        session.transitions(row.shardId()).announceRepair();
        NamedEvent event = NamedEvent.read(session, row.info());
        if (same) {
            // This still counts as done, so that a script can repeat its repair.
            return event.done("is unchanged, because the new content is the same as the stored content."
                    + remainingWait(session, row.info()));
        }
        return event.done("was repaired: " + changes.get() + "." + change.noteOnEarlierRepair(id)
                + remainingWait(session, row.info()));
    }

    /** A repair does not retry its event, since the operator may have more to change. */
    private static String remainingWait(Session session, EventInfo event) throws SQLException {
        if (isQuarantined(event)) {
            return " It stays quarantined until you retry it.";
        }
        Instant due = event.waiting().flatMap(EventInfo.Waiting::until).orElse(Instant.MIN);
        return event.hasFailed() && due.isAfter(session.sql().now())
                ? " Its next retry is due at " + due.truncatedTo(ChronoUnit.SECONDS) + ", unless you retry it now."
                : "";
    }

    /** Locks an event and reads it; null if it is not in the outbox, or only in the history. */
    private static @Nullable LocatedEvent locked(Session session, UUID id) throws SQLException {
        LocatedEvent row = session.events().live(id).orElse(null);
        if (row == null) {
            return null;
        }
        if (row.shard() != ScheduledEvents.SHARD) {
            session.lock(row.shardId());
        } else if (!session.lockScheduled(id)) {
            return locked(session, id);
        }
        return session.events().live(id).orElse(null);
    }

    /** Treats a locked row as failed if it is its aggregate's first pending event, since the relay may be retrying it in vain. */
    private static @Nullable LocatedEvent withdrawn(
            Session session, @Nullable LocatedEvent row, Optional<Duration> retryAfter) throws SQLException {
        if (row == null || row.info().state() != EventState.PENDING) {
            return row;
        }
        session.transitions(row.shardId()).withdraw(row.id(), retryAfter);
        return session.events().live(row.id()).orElse(null);
    }

    /** Neither a pause nor a discard keeps an external reader from publishing an event. */
    private static boolean hasRelay(Session session, LocatedEvent row) throws SQLException {
        return !session.isReadExternally(row.aggregate().channel());
    }

    /** Whether an event is behind an earlier one of its aggregate. */
    private static boolean isQueued(EventInfo event) {
        return event.state() == EventState.PENDING || waitsFor(event, Waiting.BLOCKED);
    }

    static boolean isQuarantined(EventInfo event) {
        return event.state() == EventState.QUARANTINED;
    }

    static boolean waitsFor(EventInfo event, String reason) {
        return event.waiting()
                .filter(waiting -> waiting.reason().equals(reason))
                .isPresent();
    }

    private static boolean waitsAlone(EventInfo event) {
        return (event.waiting().isPresent() && event.sequence().isEmpty()) || waitsFor(event, Waiting.REPLAY);
    }

    /** Whether an event waits without having failed, so that it is treated like its aggregate's first pending one. */
    private static boolean isNext(EventInfo event) {
        return waitsFor(event, Waiting.RESUMING) || (event.failure().isPresent() && !event.hasFailed());
    }

    private static boolean isRepairable(EventInfo event) {
        return isQuarantined(event) || isNext(event) || waitsFor(event, Waiting.RETRY) || awaitsRetry(event);
    }

    /** An event that another operator has just republished has no attempts, and does not count until it has failed again. */
    private static boolean awaitsRetry(EventInfo event) {
        boolean hasUsedAttempts =
                event.failure().filter(last -> last.attempts() > 0).isPresent();
        return (hasUsedAttempts && (waitsFor(event, Waiting.RETRY) || waitsFor(event, Waiting.REPLAY)))
                || event.waiting()
                        .filter(waiting -> RequestedWaits.includes(waiting.reason()))
                        .isPresent();
    }

    /** Whether an event's retry is not due yet. Its failure may have used no attempt, as a diverted event's first one does not. */
    private static boolean backsOff(Session session, EventInfo event) throws SQLException {
        Instant due = event.waiting().flatMap(EventInfo.Waiting::until).orElse(Instant.MIN);
        return event.hasFailed()
                && waitsFor(event, Waiting.RETRY)
                && due.isAfter(session.sql().now());
    }

    /** An operator's retry keeps others from discarding the event, but not for ever if no node takes it. */
    private static boolean isOverdueRetry(Session session, EventInfo event) throws SQLException {
        Instant due = event.waiting().flatMap(EventInfo.Waiting::until).orElse(Instant.MAX);
        return waitsFor(event, Waiting.RETRY)
                && due.isBefore(session.sql().now().minus(Duration.ofMinutes(1)));
    }

    /** Says where the event is instead. */
    private static Decision rejected(Session session, UUID id, @Nullable LocatedEvent live) throws SQLException {
        if (live != null) {
            return NamedEvent.read(session, live.info()).rejected(describeState(session, live.info()) + ".");
        }
        List<EventInfo> copies = session.copies().unpublished(id.toString());
        String parked =
                copies.isEmpty() ? "" : " It is parked, so name the consumer: " + Copies.consumers(copies) + ".";
        Optional<LocatedEvent> row = session.events().anywhere(id);
        if (row.isEmpty() && !copies.isEmpty()) {
            return Decision.rejected("Event " + id + " was received here." + parked, null, id);
        }
        if (row.isPresent() && Copies.isCopy(row.get().info())) {
            Decision delivered = NamedEvent.read(session, row.get().info())
                    .rejected(describeState(session, row.get().info()) + ".");
            return Decision.rejected(delivered.detail(), null, id).shownAs(delivered.explanation());
        }
        Optional<String> discarded =
                copies.isEmpty() ? new AuditLog(session).describeDiscardOfCopy(id) : Optional.empty();
        if (discarded.isPresent()) {
            return Decision.rejected("Event " + id + " " + discarded.get() + ".", null, id);
        }
        String state = row.isPresent()
                ? describeState(session, row.get().info())
                : "is not in the outbox"
                        + new AuditLog(session).describeDiscard(id).orElse("");
        return Decision.rejected("Event " + id + " " + state + "." + parked, null, id);
    }

    private static String describeState(Session session, EventInfo event) throws SQLException {
        return switch (event.state()) {
            case PENDING ->
                "is pending and will be published "
                        + session.soon(event.aggregate().channel())
                        + ", after its aggregate's earlier events. If the first of them is stuck, repair or discard it";
            case WAITING -> {
                EventInfo.Waiting waiting = event.waiting().orElseThrow();
                yield "is not quarantined but waiting (" + waiting.reason()
                        + waiting.until().map(time -> ", due at " + time).orElse("") + ")"
                        + (waitsFor(event, Waiting.BLOCKED)
                                ? ". Retry or discard the earlier event that blocks its aggregate"
                                : "");
            }
            case QUARANTINED -> "is quarantined";
            case PUBLISHED -> "was published at " + event.since();
        };
    }
}
