package org.eeoutbox.jpa.operations.change;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.spi.ShardId;

/**
 * Divides a query's events into batches for one transaction each. A batch belongs to one shard and is sorted by position, so that an
 * aggregate's events keep their order. With many shards a page has few events of each, so an incomplete batch waits for the next page.
 */
final class ShardBatches {

    private static final int PAGE = 1_000;
    private static final int BATCH = 100;

    /** Limits the memory that incomplete batches take. */
    private static final int MAX_HELD = 10_000;

    private final Consumer<List<LocatedEvent>> action;
    private final Map<ShardId, List<LocatedEvent>> held =
            new TreeMap<>(comparing(ShardId::channel).thenComparingInt(ShardId::shard));

    private ShardBatches(Consumer<List<LocatedEvent>> action) {
        this.action = action;
    }

    /** Passes on each batch, while no transaction is open. */
    static void forEach(Operator operator, EventQuery query, Consumer<List<LocatedEvent>> action) {
        ShardBatches batches = new ShardBatches(action);
        query.forEachPage(operator, PAGE, batches::add);
        batches.passOn(1);
    }

    private void add(List<LocatedEvent> page) {
        page.forEach(row ->
                held.computeIfAbsent(row.shardId(), shard -> new ArrayList<>()).add(row));
        boolean awaitsMore = page.size() == PAGE
                && held.values().stream().mapToInt(List::size).sum() < MAX_HELD;
        passOn(awaitsMore ? BATCH : 1);
    }

    private void passOn(int smallestBatch) {
        for (List<LocatedEvent> rows : held.values()) {
            rows.sort(comparingLong(LocatedEvent::position));
            List<List<LocatedEvent>> batches = Chunks.of(rows, BATCH);
            rows.clear();
            for (List<LocatedEvent> batch : batches) {
                if (batch.size() >= smallestBatch) {
                    action.accept(batch);
                } else {
                    rows.addAll(batch);
                }
            }
        }
    }
}
