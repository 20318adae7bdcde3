package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.operations.EventWords;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.audit.NamedEvent;
import org.eeoutbox.jpa.operations.audit.SkippedCopy;
import org.eeoutbox.jpa.operations.tables.Blocks;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.TenantRows;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.spi.ShardId;

/** The operations on a blocked aggregate. Each locks its shard before it reads the block. */
public final class AggregateActions {

    private AggregateActions() {}

    /** Retries the event that blocks an aggregate. */
    public static Decision release(Session session, AggregateKey aggregate) throws SQLException {
        boolean locked = Blocks.lock(session, aggregate).isPresent();
        UUID id = locked ? Blocks.blocker(session.sql(), aggregate).orElse(null) : null;
        if (id == null) {
            return notBlocked(session, aggregate);
        }
        LocatedEvent row = session.events().live(id).orElse(null);
        if (row == null || row.info().state() == EventState.PENDING) {
            return Decision.rejected(
                    "The aggregate " + EventWords.aggregate(aggregate) + " is blocked by event " + id
                            + ", which is neither waiting nor quarantined. Skip it to unblock the aggregate.",
                    aggregate,
                    id);
        }
        if (row.info().state() == EventState.QUARANTINED) {
            return LockedEvents.of(session, row).retry().get(0);
        }
        if (EventActions.waitsFor(row.info(), Waiting.RUNNING)) {
            // If the event were due, another node would call its consumer a second time.
            return Decision.rejected(
                    "A consumer is processing event " + NamedEvent.auditedId(session, aggregate, id)
                            + ". To interrupt the call, repair, skip or discard the event.",
                    aggregate,
                    id);
        }
        NamedEvent event = NamedEvent.read(session, row.info());
        boolean moved = !session.transitions(row.shardId()).makeDue(List.of(id)).isEmpty();
        String soon = session.soon(aggregate.channel());
        return moved
                ? event.done("will be retried " + soon + ", followed by its successors.")
                : event.rejected("is already due and will be published " + soon + ".");
    }

    /** Quarantines the event that blocks an aggregate, and unblocks its successors. */
    public static Decision skip(Session session, AggregateKey aggregate, UUID event) throws SQLException {
        Optional<ShardId> shard = Blocks.lock(session, aggregate);
        UUID id = shard.isPresent() ? Blocks.blocker(session.sql(), aggregate).orElse(null) : null;
        if (id == null) {
            return notBlocked(session, aggregate);
        }
        if (!id.equals(event)) {
            return Decision.rejected(
                    "The aggregate " + EventWords.aggregate(aggregate) + " is blocked by event "
                            + NamedEvent.auditedId(session, aggregate, id) + ", not by "
                            + NamedEvent.auditedId(session, aggregate, event) + ".",
                    aggregate,
                    event);
        }
        LocatedEvent row = session.events().live(id).orElse(null);
        NamedEvent named = row == null ? null : NamedEvent.read(session, row.info());
        int pending = Blocks.pendingBehind(session.sql(), aggregate);
        String freed = EventActions.withPending(
                        session.transitions(shard.orElseThrow()).skip(aggregate, id), pending)
                .describe();
        String skipped = "was skipped and is quarantined; events unblocked: " + freed + ".";
        if (named == null) {
            return new Decision(/* done= */ true, "Event " + id + " " + skipped, aggregate, id);
        }
        return named.done(skipped).skipping(SkippedCopy.of(named));
    }

    private static Decision notBlocked(Session session, AggregateKey aggregate) throws SQLException {
        NavigableSet<String> owners = TenantRows.owners(session.sql(), "outbox_blocked", aggregate);
        String advice = !owners.isEmpty() && session.hasTenants()
                ? "Name its tenant if you mean one of " + TenantRows.list(owners) + "."
                : "If its first pending event is stuck, repair or discard that event.";
        return Decision.rejected(
                "The aggregate " + EventWords.aggregate(aggregate) + " is not blocked. " + advice, aggregate, null);
    }
}
