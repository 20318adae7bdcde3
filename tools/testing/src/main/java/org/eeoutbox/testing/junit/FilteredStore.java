package org.eeoutbox.testing.junit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;

/** Shows one run of the relay only the selected rows, and leaves the others pending. No row overtakes one of its aggregate. */
final class FilteredStore implements OutboxStore {
    /** A selected row may come after any number of others. */
    private static final Limits WHOLE_SHARD = new Limits(1_000_000, Integer.MAX_VALUE, Duration.ofMinutes(10));

    private final OutboxStore store;
    private final Predicate<Claimed> selected;
    private final Set<ShardId> finished = ConcurrentHashMap.newKeySet();

    FilteredStore(OutboxStore store, Predicate<Claimed> selected) {
        this.store = store;
        this.selected = selected;
    }

    @Override
    public void open(Set<String> channels) {
        store.open(channels);
    }

    @Override
    public Set<ShardId> pending(Set<String> channels) {
        Set<ShardId> shards = new HashSet<>(store.pending(channels));
        shards.removeAll(finished);
        return shards;
    }

    @Override
    public Optional<Claim> claim(ShardId shard, Limits limits) {
        return store.claim(shard, WHOLE_SHARD).map(whole -> {
            List<Claimed> rows = select(whole.events(), limits.rows());
            if (rows.isEmpty()) {
                finished.add(shard);
            }
            return new FilteredClaim(whole, rows);
        });
    }

    private List<Claimed> select(List<Claimed> all, int limit) {
        Set<List<String>> aggregates = new HashSet<>();
        List<Claimed> rows = new ArrayList<>();
        for (Claimed row : all) {
            OutboxMessage message = row.event().message();
            boolean first =
                    !message.ordered() || aggregates.add(List.of(message.aggregateType(), message.aggregateId()));
            if (first && rows.size() < limit && selected.test(row)) {
                rows.add(row);
            }
        }
        return rows;
    }

    @Override
    public int settle(ShardId shard, Outcome outcome) {
        return store.settle(shard, outcome);
    }

    private record FilteredClaim(Claim whole, List<Claimed> events) implements Claim {
        @Override
        public Optional<Claim> claimAlso(ShardId shard, Limits limits) {
            return Optional.empty();
        }

        @Override
        public boolean more() {
            return !events.isEmpty();
        }

        @Override
        public int settle(Outcome outcome) {
            return whole.settle(outcome);
        }

        @Override
        public void close() {
            whole.close();
        }
    }
}
