package org.eeoutbox.bench.suite.scale;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;

/** Measures how long claims take, by channel. */
final class TimedStore implements OutboxStore {

    private final OutboxStore store;
    private final Map<String, LongAdder> nanos = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> claims = new ConcurrentHashMap<>();

    TimedStore(OutboxStore store) {
        this.store = store;
    }

    double meanClaimMillis(String channel) {
        return nanos.get(channel).sum() / 1e6 / claims.get(channel).sum();
    }

    @Override
    public void open(Set<String> channels) {
        store.open(channels);
    }

    @Override
    public Set<ShardId> pending(Set<String> channels) {
        return store.pending(channels);
    }

    @Override
    public Optional<Claim> claim(ShardId shard, Limits limits) {
        return timed(shard, () -> store.claim(shard, limits));
    }

    private Optional<Claim> timed(ShardId shard, Supplier<Optional<Claim>> claims) {
        long begin = System.nanoTime();
        Optional<Claim> claim = claims.get();
        nanos.computeIfAbsent(shard.channel(), ignored -> new LongAdder()).add(System.nanoTime() - begin);
        this.claims.computeIfAbsent(shard.channel(), ignored -> new LongAdder()).increment();
        return claim.map(TimedClaim::new);
    }

    @Override
    public int settle(ShardId shard, Outcome outcome) {
        return store.settle(shard, outcome);
    }

    private final class TimedClaim implements Claim {

        private final Claim claim;

        TimedClaim(Claim claim) {
            this.claim = claim;
        }

        @Override
        public Optional<Claim> claimAlso(ShardId shard, Limits limits) {
            return timed(shard, () -> claim.claimAlso(shard, limits));
        }

        @Override
        public List<Claimed> events() {
            return claim.events();
        }

        @Override
        public boolean more() {
            return claim.more();
        }

        @Override
        public void settleAhead(Collection<Claimed> acked) {
            claim.settleAhead(acked);
        }

        @Override
        public void keepAlive() {
            claim.keepAlive();
        }

        @Override
        public int settle(Outcome outcome) {
            return claim.settle(outcome);
        }

        @Override
        public void close() {
            claim.close();
        }
    }
}
