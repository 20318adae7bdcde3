package org.eeoutbox.testing.broker;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;

/** Discards settlements on demand, which leaves the tables as a crash between ack and settlement does. */
record ForgetfulStore(OutboxStore store, BooleanSupplier discards) implements OutboxStore {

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
        return store.claim(shard, limits).map(ForgetfulClaim::new);
    }

    @Override
    public int settle(ShardId shard, Outcome outcome) {
        return store.settle(shard, kept(outcome));
    }

    @Override
    public OutboxStore forOneThread() {
        return new ForgetfulStore(store.forOneThread(), discards);
    }

    @Override
    public void rest() {
        store.rest();
    }

    private Outcome kept(Outcome outcome) {
        return discards.getAsBoolean() ? Outcome.NONE : outcome;
    }

    private final class ForgetfulClaim implements Claim {
        private final Claim claim;

        ForgetfulClaim(Claim claim) {
            this.claim = claim;
        }

        @Override
        public Optional<Claim> claimAlso(ShardId shard, Limits limits) {
            return claim.claimAlso(shard, limits).map(ForgetfulClaim::new);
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
        public void keepAlive() {
            claim.keepAlive();
        }

        @Override
        public int settle(Outcome outcome) {
            return claim.settle(kept(outcome));
        }

        @Override
        public void close() {
            claim.close();
        }
    }
}
