package org.eeoutbox.jpa.store;

import org.jspecify.annotations.NullMarked;

/** Assigns aggregates to shards. */
@NullMarked
public final class ShardHash {

    private ShardHash() {}

    /**
     * The same in every JVM and release (String.hashCode is specified). The bits are mixed so that ids that differ little do
     * not crowd into a few shards (the finaliser of MurmurHash3).
     */
    public static int of(String aggregateType, String aggregateId, int shards) {
        int hash = 31 * aggregateType.hashCode() + aggregateId.hashCode();
        hash = (hash ^ (hash >>> 16)) * 0x85ebca6b;
        hash = (hash ^ (hash >>> 13)) * 0xc2b2ae35;
        return Math.floorMod(hash ^ (hash >>> 16), shards);
    }
}
