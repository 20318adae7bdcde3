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
 * <p>From schema version 5 the operation's audit row names the producer's event, and so excuses exactly its successor. Other
 * skips show only as a gap in the numbers of the copies, and excuse the next copy, whichever event that is.
 */
public record SkippedCopies(Sql sql, OutboxEvent copy) {

    /** Whether the audit has the columns. */
    public static boolean canBeRecorded(Sql sql) throws SQLException {
        return sql.exists("SELECT 1 FROM outbox_schema WHERE version = 5");
    }

    /** What the audit stores of a source. It may contain the aggregate's id, which an erasure would not remove from there. */
    public static String source(Position position) {
        return position.source().replace(position.aggregateId(), "*");
    }

    /** A recorded skip excuses nothing while an earlier event is parked, since that one would be late afterwards. */
    public boolean excusePredecessor(String consumer) throws SQLException {
        EventOrder event = new EventOrder(copy.message().headers());
        Position position = event.position().orElse(null);
        if (position == null || position.previousSequence().isEmpty()) {
            return false;
        }
        long skipped = skippedJustBefore();
        if (!canBeRecorded(sql)) {
            return skipped > 0;
        }
        return !areRecorded(skipped)
                || ((isRecorded(position) || isDiscardedForAll(position))
                        && !isEarlierParked(event, position, consumer));
    }

    /** An event that is late already does not count. */
    private boolean isEarlierParked(EventOrder event, Position position, String consumer) throws SQLException {
        // The inbox has a foreign event under its tenant's name, which the copy's own id has too.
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

    /** An event that is discarded behind an unpublished one cannot pass its predecessor on to an event that is fired later. */
    private boolean isDiscardedForAll(Position successor) throws SQLException {
        AggregateKey key = aggregate();
        ParkingChannel parked = ParkingChannel.parse(key.channel()).orElse(null);
        return parked != null
                && sql.exists("SELECT 1 FROM outbox_schema WHERE version = 7")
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
