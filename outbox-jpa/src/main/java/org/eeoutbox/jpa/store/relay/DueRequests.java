package org.eeoutbox.jpa.store.relay;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.jpa.store.state.CatchUpQueue;
import org.eeoutbox.spi.OutboxStore.Failed;

/**
 * A claim's due rows, with the requests of each {@link CatchUpQueue} in order.
 *
 * @param ready the rows to deliver
 * @param blocked the requests that follow an unfinished one outside the claim
 */
record DueRequests(List<Row> ready, List<UUID> blocked) {

    /** Costs one query for each aggregate that has a due request for a missed event. */
    static DueRequests sort(Sql sql, String channel, List<Row> due) throws SQLException {
        DueRequests sorted = new DueRequests(new ArrayList<>(), new ArrayList<>());
        Map<BlockedAggregates.Key, List<Row>> queues = new LinkedHashMap<>();
        for (Row row : due) {
            if (CatchUpQueue.includes(row)) {
                queues.computeIfAbsent(row.aggregate(), key -> new ArrayList<>())
                        .add(row);
            } else {
                sorted.ready.add(row);
            }
        }
        for (Map.Entry<BlockedAggregates.Key, List<Row>> queue : queues.entrySet()) {
            sorted.add(new CatchUpQueue(sql, channel, queue.getKey()), queue.getValue());
        }
        return sorted;
    }

    private void add(CatchUpQueue queue, List<Row> requests) throws SQLException {
        requests.sort(Comparator.comparingLong(row -> row.event().position()));
        Set<UUID> ids = requests.stream().map(row -> row.event().id()).collect(Collectors.toSet());
        long last = requests.get(requests.size() - 1).event().position();
        long limit =
                queue.firstBefore(last, ids).map(CatchUpQueue.Request::position).orElse(last);
        for (Row row : requests) {
            // RunningCalls makes all other requests wait for one whose node died during the call, so that one cannot
            // wait for them.
            boolean interrupted = row.errorKind().orElse("").equals(Failed.RUNNING);
            if (row.event().position() <= limit || interrupted) {
                ready.add(row);
            } else {
                blocked.add(row.event().id());
            }
        }
    }
}
