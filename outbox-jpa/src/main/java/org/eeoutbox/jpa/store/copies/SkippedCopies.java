package org.eeoutbox.jpa.store.copies;

import java.sql.SQLException;
import java.util.Optional;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.Sequences;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.jpa.dialect.InboxDialect.SequenceKey;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.operations.AggregateKey;

/**
 * Finds out whether a parked copy's predecessor was skipped or discarded, so that the inbox need not wait for it.
 *
 * <p>The operation's audit row identifies the producer's event, so only its direct successor may
 * follow the gap. Other skips, and those from before schema version 5, show only as a gap in the sequence of the copies, and then the next copy is accepted,
 * whichever event it is.
 *
 * <p>There is no audit row after {@code on-quarantine=skip}, or after the audit log's retention. The inbox also accepts the
 * successor of an event that {@code on-failure=skip} has dropped.
 */
public record SkippedCopies(Sql sql, OutboxEvent copy) {

    /**
     * Returns an event's source as outbox_audit stores it. The aggregate's id is masked, since an erasure would not
     * remove it from that column.
     */
    public static String source(Position position) {
        return position.source().replace(position.aggregateId(), "*");
    }

    /**
     * Whether the copy may be processed without its predecessor, because that was skipped or discarded. A skip in the
     * audit does not count while an earlier event is still parked, which would then arrive late.
     */
    public boolean excusePredecessor(String consumer) throws SQLException {
        EventOrder event = new EventOrder(copy.message().headers());
        Position position = event.position().orElse(null);
        if (position == null || position.previousSequence().isEmpty()) {
            return false;
        }
        long skipped = skippedJustBefore();
        return !areRecorded(skipped)
                || ((isRecorded(position) || isDiscardedForAll(position))
                        && !isEarlierParked(event, position, consumer));
    }

    /**
     * Whether an earlier event of the aggregate is still parked. Ignores events that the consumer's sequence has
     * already passed.
     */
    private boolean isEarlierParked(EventOrder event, Position position, String consumer) throws SQLException {
        // For events that no outbox produced, the inbox qualifies the aggregate id with the tenant, as the parked copy
        // does.
        Optional<Long> processed = TenantNames.of(copy.message()).isPresent()
                ? lastProcessed(consumer, position, copy.message().aggregateId())
                : Optional.empty();
        if (processed.isEmpty()) {
            processed = lastProcessed(consumer, position, position.aggregateId());
        }
        long last = processed.orElse(Long.MIN_VALUE);
        return new ParkedQueue(sql, aggregate(), copy.shard())
                .earlierThan(event).stream()
                        .anyMatch(earlier -> earlier.position().orElseThrow().sequence() > last);
    }

    private Optional<Long> lastProcessed(String consumer, Position position, String aggregateId) throws SQLException {
        SequenceKey key = new SequenceKey(consumer, position.source(), position.aggregateType(), aggregateId);
        String query = "SELECT last_sequence FROM outbox_inbox_sequence" + SequenceKey.WHERE;
        return sql.first(row -> row.getLong(1), query, key.parameters());
    }

    private long skippedJustBefore() {
        long sequence = copy.sequence().orElse(1);
        return sequence - Math.max(copy.previousSequence().orElse(0) + 1, Sequences.firstAboveFloor(sequence));
    }

    private boolean isRecorded(Position successor) throws SQLException {
        return sql.exists(audit("id")
                .and("origin_source = ?", source(successor))
                .and("origin_sequence = ?", successor.previousSequence().orElseThrow()));
    }

    /**
     * Whether the audit shows that the predecessor was discarded on the original channel, for all consumers. Discarding
     * an event behind an unpublished one leaves a gap before the next event that is fired.
     */
    private boolean isDiscardedForAll(Position successor) throws SQLException {
        AggregateKey key = aggregate();
        ParkingChannel parked = ParkingChannel.parse(key.channel()).orElse(null);
        return parked != null
                && sql.exists(Fragment.of("SELECT id FROM outbox_audit")
                        .where(AggregateClause.of(parked.channel(), key.type(), key.id()))
                        .and(
                                "action = 'discard' AND event_sequence = ?",
                                successor.previousSequence().orElseThrow()));
    }

    private boolean areRecorded(long lastCopies) throws SQLException {
        if (lastCopies <= 0) {
            return true;
        }
        long sequence = copy.sequence().orElseThrow();
        Fragment query = audit("COUNT(DISTINCT copy_sequence)")
                .and("copy_sequence >= ? AND copy_sequence < ?", sequence - lastCopies, sequence);
        return sql.list(row -> row.getLong(1), query).contains(lastCopies);
    }

    private AggregateKey aggregate() {
        return new AggregateKey(
                copy.channel(), copy.message().aggregateType(), copy.message().aggregateId());
    }

    private Fragment audit(String column) {
        AggregateKey key = aggregate();
        return Fragment.of("SELECT " + column + " FROM outbox_audit")
                .where(AggregateClause.of(key.channel(), key.type(), key.id()));
    }
}
