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
     * Records that a node is still running.
     *
     * @param node the node's id, which is new for each start
     * @param channels the channels that the node consumes
     */
    void renew(UUID node, Set<String> channels);

    /**
     * Finds the nodes that have not stopped cleanly, including those that still run.
     *
     * @param channels only nodes that consume at least one of these channels are returned
     * @return the time of each node's last renewal, by node id
     */
    Map<UUID, Instant> nodes(Set<String> channels);

    /**
     * Removes a node with its calls, and any rows that are older than a week.
     *
     * @param node the id of a node that has stopped
     */
    void remove(UUID node);

    /**
     * Counts how many times in a row a JVM has died during a consumer's call with one event.
     *
     * @param call identifies the event and its consumer
     * @param node the id of the asking node, whose own running call does not count
     * @return the count; zero if the latest call has ended
     */
    int crashes(UUID call, UUID node);

    /**
     * Records that a call begins, replacing any earlier record for the same event and consumer.
     *
     * @param call identifies the event and its consumer
     * @param node the id of the node that makes the call
     * @param crashes the number of crashes before this call
     */
    void begin(UUID call, UUID node, int crashes);

    /**
     * Records that a call has ended, by deleting its row and its crash count.
     *
     * @param call identifies the event and its consumer
     */
    void end(UUID call);
}
