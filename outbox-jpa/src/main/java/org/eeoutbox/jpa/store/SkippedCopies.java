package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Sequences;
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

    /** False while an earlier event is still parked, since that one would be late afterwards. */
    public boolean excusePredecessor() throws SQLException {
        EventOrder event = new EventOrder(copy.message().headers());
        Position position = event.position().orElse(null);
        if (position == null || position.previousSequence().isEmpty()) {
            return false;
        }
        long skipped = skippedJustBefore();
        boolean excused = canBeRecorded(sql) ? isRecorded(position) || !areRecorded(skipped) : skipped > 0;
        return excused && !new ParkedQueue(sql, aggregate(), copy.shard()).hasEarlier(event);
    }

    private long skippedJustBefore() {
        long sequence = copy.sequence().orElse(1);
        return sequence - Math.max(copy.previousSequence().orElse(0) + 1, Sequences.firstAboveFloor(sequence));
    }

    private boolean isRecorded(Position successor) throws SQLException {
        return sql.exists(
                "SELECT id" + RECORDS + "origin_source = ? AND origin_sequence = ?",
                parameters(successor.source(), successor.previousSequence().orElseThrow()));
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
