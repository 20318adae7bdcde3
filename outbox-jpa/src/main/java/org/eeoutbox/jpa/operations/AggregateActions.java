package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.operations.Place.Row;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.spi.ShardId;

/** What can be done with an aggregate that stands at an event. */
final class AggregateActions {

    private AggregateActions() {}

    static Decision release(Session session, AggregateKey aggregate, TenantUse tenants) throws SQLException {
        Optional<UUID> block = Blocks.lock(session, aggregate);
        if (block.isEmpty()) {
            return standsAtNothing(session, aggregate, tenants);
        }
        UUID id = block.get();
        Optional<Row> row = Finder.live(session.sql(), id);
        if (row.isEmpty() || row.get().info().state() == EventState.PENDING) {
            return notDone(
                    aggregate,
                    id,
                    "The aggregate " + aggregate + " is blocked by event " + id
                            + ", which is neither waiting nor quarantined. Skip it to unblock the aggregate.");
        }
        if (row.get().info().state() == EventState.QUARANTINED) {
            return EventActions.republish(session, row.get());
        }
        if (row.get().info().waiting().orElseThrow().reason().equals(Waiting.RUNNING)) {
            // If it were due, another node would call its consumer a second time.
            return notDone(
                    aggregate,
                    id,
                    "A consumer is processing event " + id
                            + ". To interrupt the call, repair, skip or discard the event.");
        }
        boolean moved = session.transitions(row.get().shardId()).makeDue(id);
        String soon = session.soon(aggregate.channel());
        return !moved
                ? notDone(aggregate, id, "Event " + id + " is already due and will be published " + soon + ".")
                : done(aggregate, id, "Event " + id + " will be retried " + soon + ", followed by its successors.");
    }

    static Decision skip(Session session, AggregateKey aggregate, UUID event, TenantUse tenants) throws SQLException {
        Optional<UUID> block = Blocks.lock(session, aggregate);
        if (block.isEmpty()) {
            return standsAtNothing(session, aggregate, tenants);
        }
        UUID id = block.get();
        if (!id.equals(event)) {
            return notDone(
                    aggregate,
                    event,
                    "The aggregate " + aggregate + " is blocked by event " + id + ", not by " + event + ".");
        }
        ShardId shard = Blocks.shard(session.sql(), aggregate).orElseThrow();
        Optional<Row> row = Finder.live(session.sql(), id);
        Optional<SkippedCopy> copy = row.isEmpty()
                ? Optional.empty()
                : new ParkedCopies(session.sql()).skipped(row.get().info());
        String freed = session.transitions(shard).skip(aggregate, id).describe();
        return done(aggregate, id, "Event " + id + " was skipped and is quarantined; events unblocked: " + freed + ".")
                .skipping(copy);
    }

    private static Decision standsAtNothing(Session session, AggregateKey aggregate, TenantUse tenants)
            throws SQLException {
        NavigableSet<String> owners = TenantRows.owners(session.sql(), "outbox_blocked", aggregate);
        if (!owners.isEmpty() && tenants.isInUse(session.sql())) {
            return notDone(
                    aggregate,
                    null,
                    "The aggregate " + aggregate + " is not blocked. Name its tenant if you mean one of "
                            + TenantRows.list(owners) + ".");
        }
        return notDone(
                aggregate,
                null,
                "The aggregate " + aggregate + " is not blocked. If its first pending event is stuck, repair or"
                        + " discard that event.");
    }

    private static Decision done(AggregateKey aggregate, UUID id, String explanation) {
        return new Decision(true, explanation, aggregate, id);
    }

    private static Decision notDone(AggregateKey aggregate, UUID id, String explanation) {
        return new Decision(false, explanation, aggregate, id);
    }
}
