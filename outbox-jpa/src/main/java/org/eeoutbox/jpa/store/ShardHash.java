package org.eeoutbox.jpa.store;

import org.jspecify.annotations.NullMarked;

/** Assigns aggregates to shards. */
@NullMarked
public final class ShardHash {

    private ShardHash() {}

    /**
     * Returns an aggregate's shard, which is the same in every JVM and release because {@code String.hashCode} is
     * specified. The finaliser of MurmurHash3 spreads similar ids evenly over the shards.
     */
    public static int of(String aggregateType, String aggregateId, int shards) {
        int hash = 31 * aggregateType.hashCode() + aggregateId.hashCode();
        hash = (hash ^ (hash >>> 16)) * 0x85ebca6b;
        hash = (hash ^ (hash >>> 13)) * 0xc2b2ae35;
        return Math.floorMod(hash ^ (hash >>> 16), shards);
    }
}
