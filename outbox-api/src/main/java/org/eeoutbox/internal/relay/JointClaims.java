package org.eeoutbox.internal.relay;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.ShardId;

/**
 * A store that can serve several shards of one channel with each round trip. At ordinary rates a shard has only a few events, and
 * their latency consists mostly of round trips.
 */
public interface JointClaims {

    /** Whether the other methods may be called. Does not reach the database. */
    boolean claimsJointly();

    /**
     * Claims shards in one transaction, which ends with the last of its claims. Leaves out those that are locked or paused.
     *
     * @param limits the rows of each shard, and the bytes of all together
     */
    Map<ShardId, Claim> claimAll(List<ShardId> shards, Limits limits);

    /**
     * Does {@link Claim#settleAhead} for open claims of one transaction. A row that another node has settled may be subtracted from
     * the count of any of them.
     */
    void settleAhead(Map<Claim, Collection<Claimed>> acked);
}
