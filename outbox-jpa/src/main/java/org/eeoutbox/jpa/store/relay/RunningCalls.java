package org.eeoutbox.jpa.store.relay;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.spi.ShardId;

/**
 * Keeps a scheduled event from overtaking an earlier one of its aggregate whose call has outlasted its claim. That one blocks
 * nothing, and its reservation has replaced its due time, so another node would take the later one at once.
 */
record RunningCalls(Set<BlockedAggregates.Key> aggregates) {

    /** Reservations end within twice the longest hold and ten seconds. The rest allows for nodes with other settings. */
    private static final Duration MARGIN = Duration.ofSeconds(30);

    /** Asks the database only if a claim's due rows include one that might have to wait. */
    static RunningCalls find(Sql sql, ShardId shard, Duration maxHold, List<Row> due) throws SQLException {
        if (due.stream().noneMatch(Row::isDelayed)) {
            return new RunningCalls(Set.of());
        }
        Set<BlockedAggregates.Key> running = new HashSet<>(sql.list(
                BlockedAggregates.Key::of,
                "SELECT aggregatetype, aggregateid FROM outbox_waiting WHERE channel = ? AND shard = ?"
                        + " AND available_at > CURRENT_TIMESTAMP AND available_at <= "
                        + sql.syntax().later() + " AND reason = '" + Waiting.RUNNING + "' AND sequence IS NULL"
                        + " ORDER BY channel, shard, available_at",
                shard.channel(),
                shard.shard(),
                maxHold.multipliedBy(2).plus(MARGIN).toMillis()));
        // Events whose node died during the call are retried first.
        due.stream()
                .filter(row -> Waiting.RUNNING.equals(row.reason()) && !row.isOrdered())
                .forEach(row -> running.add(row.aggregate()));
        return new RunningCalls(running);
    }

    boolean holdsBack(Row row) {
        return row.isDelayed() && aggregates.contains(row.aggregate());
    }

    /** {@link #holdsBack} as a condition on outbox_waiting. There must be an aggregate. */
    Fragment heldBack() {
        List<Fragment> keys = aggregates.stream()
                .map(key -> AggregateClause.of(key.type(), key.id()))
                .toList();
        return Fragment.of("reason = '" + Waiting.DELAYED + "'")
                .and(Fragment.join(" OR ", keys).parenthesized());
    }
}
