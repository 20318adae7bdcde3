package org.eeoutbox.jpa.store.copies;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import org.eeoutbox.internal.consumer.ClaimedQueues;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Syntax;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.jpa.store.state.CatchUpQueue;

/**
 * Adds a column to one channel's claims for each consumer that parks: whether the event's aggregate has no {@link ParkedQueue}.
 * That saves the delivery a connection and a query. Thread-safe.
 *
 * <p>The columns must be in the statement that reads the event, and not in the one that locks the shard. A copy commits before its
 * original is settled, so a snapshot that lacks the event's predecessor has the predecessor's copy, if there is one.
 *
 * <p>Without the index of pending copies, each row would scan a shard. No columns are added then.
 */
public final class QueueColumns {

    private static final String NAME = "empty_queue_";

    private final Set<String> wanted = new CopyOnWriteArraySet<>();
    private final Map<String, Boolean> indexed = new ConcurrentHashMap<>();

    /**
     * Chooses the parking channels whose queues the next claim checks: those that a delivery has asked about, if they
     * are indexed.
     */
    public Selection select(Sql sql) throws SQLException {
        List<String> channels = new ArrayList<>();
        for (String channel : wanted) {
            if (!indexed.containsKey(channel)) {
                indexed.put(channel, ParkedQueue.isIndexed(sql, channel));
            }
            if (indexed.getOrDefault(channel, false)) {
                channels.add(channel);
            }
        }
        return new Selection(channels, sql.syntax());
    }

    /**
     * Returns the SQL condition that the aggregate of row {@code e} has no parked copies. The range and the ORDER BY
     * keep the planner from using outbox_blocked_shard, which seems as cheap while the table is empty.
     */
    private static String hasNoCopies(Syntax syntax) {
        return "(SELECT 1 FROM outbox_blocked x WHERE held = " + syntax.literal(true) + " AND channel = ?"
                + " AND aggregatetype = e.aggregatetype AND aggregateid >= e.aggregateid AND aggregateid <= e.aggregateid"
                + " ORDER BY aggregateid" + syntax.limit(1) + ") IS NULL AND (SELECT 1 FROM outbox_event x WHERE "
                + ParkedQueue.BY_INDEX
                + " AND aggregatetype = e.aggregatetype AND aggregateid = e.aggregateid AND sequence IS NOT NULL"
                + syntax.limit(1) + ") IS NULL";
    }

    /** Returns the SQL condition that the aggregate of row {@code e} has neither parked copies nor a catch-up. */
    private static Fragment isEmpty(Syntax syntax, String channel) {
        Fragment empty = Fragment.of(hasNoCopies(syntax), channel, channel)
                .and("(SELECT 1 FROM " + CatchUpHold.ROW + ") IS NULL", channel);
        for (String requests : CatchUpQueue.CANDIDATES) {
            empty = empty.and(
                    "(SELECT 1 FROM " + requests + " AND channel = ? AND aggregatetype = e.aggregatetype"
                            + " AND aggregateid = e.aggregateid ORDER BY position" + syntax.limit(1) + ") IS NULL",
                    channel);
        }
        return empty.parenthesized();
    }

    /** The parking channels for which one claim statement has an extra column. */
    public final class Selection {

        private final List<String> channels;
        private final Syntax syntax;

        private Selection(List<String> channels, Syntax syntax) {
            this.channels = channels;
            this.syntax = syntax;
        }

        /** Returns the columns to append to the claim's select list, whose event row must have the alias {@code e}. */
        public Fragment columns() {
            Fragment columns = Fragment.EMPTY;
            for (int i = 0; i < channels.size(); i++) {
                columns = columns.append(", ")
                        .append(isEmpty(syntax, channels.get(i)))
                        .append(" AS " + NAME + i);
            }
            return columns;
        }

        public ClaimedQueues read(ResultSet row) throws SQLException {
            List<String> empty = new ArrayList<>();
            for (int i = 0; i < channels.size(); i++) {
                if (row.getBoolean(NAME + i)) {
                    empty.add(channels.get(i));
                }
            }
            return new Answer(wanted, empty);
        }
    }

    private record Answer(Set<String> wanted, List<String> empty) implements ClaimedQueues {

        @Override
        public boolean hadEmptyQueue(String channel) {
            wanted.add(channel);
            return empty.contains(channel);
        }
    }
}
