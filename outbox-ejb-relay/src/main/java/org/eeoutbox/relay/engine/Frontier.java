package org.eeoutbox.relay.engine;

import java.util.HashMap;
import java.util.Map;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/**
 * How far this node has come in the backlog of each shard of one channel. The shards share the table's pages, so if they drift apart,
 * the database reads, writes and logs each page several times. A shard that is ahead gets smaller claims, but never waits. Thread-safe.
 *
 * <p>A lead is measured in the shard's own events, since the positions between them depend on the number of shards and channels.
 */
@NullMarked
final class Frontier {

    /** Shards that are level still differ by one claim, depending on whose turn it is. */
    private static final int MIN_LEAD_IN_CLAIMS = 2;

    /** A shard that is further behind will not catch up before the pages have left the cache. */
    private static final int MAX_LEAD_IN_CLAIMS = 16;

    /** After this, another node may have drained the shard. */
    private static final long VALID_NANOS = 2_000_000_000;

    private record Head(long position, double positionsPerEvent, long at) {}

    private final Map<ShardId, Head> heads = new HashMap<>();

    /** A claim has published all its events, which had these positions, and has left more. */
    synchronized void advance(ShardId shard, long first, long last, int events, long now) {
        if (last > first) {
            heads.put(shard, new Head(last, (double) (last - first) / (events - 1), now));
        } else {
            heads.remove(shard);
        }
    }

    /** The shard has no backlog, is slow or failing, or is held by another node. The others do not keep level with it. */
    synchronized void remove(ShardId shard) {
        heads.remove(shard);
    }

    /** Whether the shard should let another catch up, given the events of a full claim. */
    synchronized boolean isAhead(ShardId shard, int claim, long now) {
        Head own = heads.get(shard);
        if (own == null) {
            return false;
        }
        for (Head other : heads.values()) {
            double lead = (own.position() - other.position()) / own.positionsPerEvent() / claim;
            if (now - other.at() <= VALID_NANOS && lead > MIN_LEAD_IN_CLAIMS && lead <= MAX_LEAD_IN_CLAIMS) {
                return true;
            }
        }
        return false;
    }
}
