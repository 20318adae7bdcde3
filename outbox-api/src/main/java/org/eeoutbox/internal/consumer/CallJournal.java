package org.eeoutbox.internal.consumer;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Records which nodes run and which calls they have begun, so that both are still known after a JVM has died. Like {@link Parking}, it is
 * thread-safe, commits on connections of its own, and throws {@link org.eeoutbox.OutboxStoreException} if the database fails.
 */
@NullMarked
public interface CallJournal {

    /**
     * Records that a node runs.
     *
     * @param node new for each start
     * @param channels those that it consumes
     */
    void renew(UUID node, Set<String> channels);

    /**
     * Finds the nodes that have not stopped cleanly, including those that still run.
     *
     * @param channels of which they must consume at least one
     * @return when each was last renewed
     */
    Map<UUID, Instant> nodes(Set<String> channels);

    /**
     * Removes a node with its calls, and any rows that are older than a week.
     *
     * @param node one that has stopped
     */
    void remove(UUID node);

    /**
     * Counts the latest calls with one event that have never ended.
     *
     * @param call identifies the event and its consumer
     * @param node the one that asks, whose own call does not count
     * @return zero if the latest has ended
     */
    int crashes(UUID call, UUID node);

    /**
     * Records a call in place of the earlier one.
     *
     * @param call identifies the event and its consumer
     * @param node the one that makes it
     * @param crashes the count before this call
     */
    void begin(UUID call, UUID node, int crashes);

    /**
     * Removes a call and its count.
     *
     * @param call identifies the event and its consumer
     */
    void end(UUID call);
}
