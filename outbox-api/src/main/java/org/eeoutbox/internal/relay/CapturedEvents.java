package org.eeoutbox.internal.relay;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.spi.ShardId;

/**
 * The events that one transaction has captured. Fired as a synchronous CDI event inside the transaction, once, when
 * its first outbox event is captured; an {@code AFTER_SUCCESS} observer finds them complete.
 */
public interface CapturedEvents {

    /**
     * Where the events are.
     *
     * @return complete once the transaction has committed; empty before
     */
    Set<ShardId> shards();

    /**
     * The events themselves.
     *
     * @return complete once the transaction has committed; what is there before may still be rolled back
     */
    List<Captured> events();

    /**
     * Counts the events without listing them.
     *
     * @return the size of {@link #events()}
     */
    default int count() {
        return events().size();
    }

    /**
     * How long the commit has taken, for the relay's throttle.
     *
     * @return the time since the transaction began to complete; empty before that, or if it is not measured
     */
    default Optional<Duration> commitTime() {
        return Optional.empty();
    }

    /**
     * One captured event.
     *
     * @param id its id
     * @param shard where it is
     * @param delayed whether it leaves at a later time only
     */
    record Captured(UUID id, ShardId shard, boolean delayed) {}
}
