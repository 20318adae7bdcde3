package org.eeoutbox.jpa.store.relay;

import static org.eeoutbox.jpa.store.EventTable.IS_REQUEST;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.ShardId;

/**
 * Keeps a scheduled event, or a request to reprocess, from overtaking an earlier one of its aggregate whose call has
 * outlasted its claim. The running event does not block its aggregate, and its reservation has replaced its due time,
 * so another node would otherwise deliver the later event at once.
 *
 * @param aggregates the aggregates whose scheduled events have to wait
 * @param requests the running requests, by id
 */
record RunningCalls(Set<BlockedAggregates.Key> aggregates, Map<UUID, BlockedAggregates.Key> requests) {

    /**
     * Added to twice {@code maxHold} to limit the search for reserved events. Ten seconds would cover this node's
     * reservations, and the rest allows for nodes with other settings.
     */
    private static final Duration MARGIN = Duration.ofSeconds(30);

    /**
     * Finds a shard's running calls. Queries the database only if the due rows include a scheduled event or a request
     * to reprocess.
     */
    static RunningCalls find(Sql sql, ShardId shard, Duration maxHold, List<Row> due) throws SQLException {
        return new RunningCalls(
                due.stream().anyMatch(Row::isDelayed) ? aggregates(sql, shard, maxHold, due) : Set.of(),
                due.stream().anyMatch(RunningCalls::isRequest) ? requests(sql, shard) : Map.of());
    }

    private static Set<BlockedAggregates.Key> aggregates(Sql sql, ShardId shard, Duration maxHold, List<Row> due)
            throws SQLException {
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
        return running;
    }

    /**
     * Finds the running requests to reprocess. Includes expired reservations, so that a request whose node died is
     * retried first.
     */
    private static Map<UUID, BlockedAggregates.Key> requests(Sql sql, ShardId shard) throws SQLException {
        Map<UUID, BlockedAggregates.Key> running = new HashMap<>();
        sql.forEach(
                row -> running.put(sql.uuid(row, "id"), BlockedAggregates.Key.of(row)),
                "SELECT id, aggregatetype, aggregateid FROM outbox_waiting WHERE channel = ? AND shard = ?"
                        + " AND available_at IS NOT NULL AND error_kind = '" + Failed.RUNNING + "' AND " + IS_REQUEST,
                shard.channel(),
                shard.shard());
        return running;
    }

    private static boolean isRequest(Row row) {
        return ReprocessRequest.isMarked(row.event().message().headers());
    }

    boolean holdsBack(Row row) {
        if (row.isDelayed()) {
            return aggregates.contains(row.aggregate());
        }
        return requests.containsValue(row.aggregate())
                && isRequest(row)
                && !requests.containsKey(row.event().id());
    }

    /**
     * Returns the SQL condition for the rows of outbox_waiting that must wait for a running call. Requires at least one
     * running call.
     */
    Fragment heldBack() {
        List<Fragment> kinds = new ArrayList<>();
        if (!aggregates.isEmpty()) {
            kinds.add(Fragment.of("reason = '" + Waiting.DELAYED + "'").and(anyOf(aggregates)));
        }
        if (!requests.isEmpty()) {
            kinds.add(Fragment.of(IS_REQUEST + " AND COALESCE(error_kind, '') <> '" + Failed.RUNNING + "'")
                    .and(anyOf(requests.values())));
        }
        return Fragment.join(" OR ", kinds);
    }

    private static Fragment anyOf(Collection<BlockedAggregates.Key> aggregates) {
        List<Fragment> keys = aggregates.stream()
                .map(key -> AggregateClause.of(key.type(), key.id()))
                .toList();
        return Fragment.join(" OR ", keys).parenthesized();
    }
}
