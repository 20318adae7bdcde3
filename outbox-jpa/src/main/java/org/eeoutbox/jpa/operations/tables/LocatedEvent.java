package org.eeoutbox.jpa.operations.tables;

import java.util.UUID;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.spi.ShardId;

/** An event or a parked copy, with the shard and position of its row. */
public record LocatedEvent(EventInfo info, int shard, long position) {

    public UUID id() {
        return info.id();
    }

    public AggregateKey aggregate() {
        return info.aggregate();
    }

    public ShardId shardId() {
        return new ShardId(aggregate().channel(), shard);
    }
}
