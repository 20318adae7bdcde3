package org.eeoutbox.bench.engine;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.store.ShardHash;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;

/** Shards whose events come back with every {@link #refill}, so that nothing but the engine costs time. */
final class MemoryStore implements OutboxStore {

    private record Stored(OutboxEvent event) implements Claimed {

        @Override
        public int attempts() {
            return 0;
        }

        @Override
        public Optional<RowFault> fault() {
            return Optional.empty();
        }
    }

    private static final class Shard {
        private final List<Claimed> events = new ArrayList<>();
        private final AtomicInteger settled = new AtomicInteger();
    }

    private final Map<ShardId, Shard> shards = new HashMap<>();
    private volatile CountDownLatch left = new CountDownLatch(0);

    MemoryStore(String channel, int shards, int events, int aggregates) {
        for (int i = 0; i < events; i++) {
            int aggregate = i % aggregates;
            ShardId id = new ShardId(channel, ShardHash.of("order", "order-" + aggregate, shards));
            OutboxMessage message = OutboxMessage.about("order", "order-" + aggregate)
                    .type("order.placed")
                    .channel(channel)
                    .payload(new byte[1_000])
                    .build();
            long sequence = i / aggregates + 1L;
            this.shards
                    .computeIfAbsent(id, ignored -> new Shard())
                    .events
                    .add(new Stored(new OutboxEvent(
                            UUID.randomUUID(),
                            message,
                            OptionalLong.of(sequence),
                            OptionalLong.of(sequence - 1),
                            Instant.EPOCH,
                            id.shard(),
                            i)));
        }
    }

    /** All events are there again; returns where. */
    Set<ShardId> refill() {
        left = new CountDownLatch(shards.size());
        shards.values().forEach(shard -> shard.settled.set(0));
        return shards.keySet();
    }

    void awaitEmpty() throws InterruptedException {
        left.await();
    }

    @Override
    public void open(Set<String> channels) {
        // There is nothing to check.
    }

    @Override
    public Set<ShardId> pending(Set<String> channels) {
        return Set.of();
    }

    @Override
    public Optional<Claim> claim(ShardId id, Limits limits) {
        return Optional.of(new MemoryClaim(shards.get(id), limits.rows()));
    }

    @Override
    public int settle(ShardId id, Outcome outcome) {
        throw new IllegalStateException("Every event is confirmed within its claim.");
    }

    private final class MemoryClaim implements Claim {

        private final Shard shard;
        private final List<Claimed> events;

        MemoryClaim(Shard shard, int most) {
            this.shard = shard;
            int from = shard.settled.get();
            this.events = shard.events.subList(from, Math.min(from + most, shard.events.size()));
        }

        @Override
        public Optional<Claim> claimAlso(ShardId id, Limits limits) {
            return claim(id, limits);
        }

        @Override
        public List<Claimed> events() {
            return events;
        }

        @Override
        public boolean more() {
            return shard.settled.get() + events.size() < shard.events.size();
        }

        @Override
        public int settle(Outcome outcome) {
            int count = outcome.published().size();
            if (count > 0 && shard.settled.addAndGet(count) == shard.events.size()) {
                left.countDown();
            }
            return count;
        }

        @Override
        public void close() {
            // Nothing is locked.
        }
    }
}
