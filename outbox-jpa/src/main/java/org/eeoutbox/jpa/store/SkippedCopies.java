package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.util.Optional;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Sequences;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.jpa.dialect.InboxDialect.SequenceKey;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.AggregateKey;
import org.jspecify.annotations.NullMarked;

/**
 * Finds out whether a parked copy's predecessor was skipped or discarded, so that the inbox need not wait for it.
 *
 * <p>From schema version 5 the operation's audit row names the producer's event, and so excuses exactly its successor. Other
 * skips show only as a gap in the numbers of the copies, and excuse the next copy, whichever event that is.
 */
@NullMarked
public record SkippedCopies(Sql sql, OutboxEvent copy) {

    private static final String RECORDS =
            " FROM outbox_audit WHERE channel = ? AND aggregatetype = ? AND aggregateid = ? AND ";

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
        return !areRecorded(skipped) || (isRecorded(position) && !isEarlierParked(event, position, consumer));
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
        return sql.exists(
                "SELECT id" + RECORDS + "origin_source = ? AND origin_sequence = ?",
                parameters(source(successor), successor.previousSequence().orElseThrow()));
    }

    private boolean areRecorded(long lastCopies) throws SQLException {
        if (lastCopies <= 0) {
            return true;
        }
        long sequence = copy.sequence().orElseThrow();
        String query = "SELECT COUNT(DISTINCT copy_sequence)" + RECORDS + "copy_sequence >= ? AND copy_sequence < ?";
        return sql.list(row -> row.getLong(1), query, parameters(sequence - lastCopies, sequence))
                .contains(lastCopies);
    }

    private AggregateKey aggregate() {
        return new AggregateKey(
                copy.channel(), copy.message().aggregateType(), copy.message().aggregateId());
    }

    private Object[] parameters(Object first, Object second) {
        AggregateKey key = aggregate();
        return new Object[] {key.channel(), key.type(), key.id(), first, second};
    }
}
