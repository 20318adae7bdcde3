package org.eeoutbox.internal.operations;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node as the console and outboxctl list it.
 *
 * @param name the process and its host, or the run's id if it writes no report
 * @param state {@code running}, {@code stopped}, {@code silent} if its reports have ended without a clean stop, or {@code unreported}
 * @param startedAt the time of its first report; null if it writes none
 * @param seenAt when it last showed that it runs
 * @param publishes by channel
 * @param consumes by channel and name
 */
public record NodeSummary(
        String name,
        String state,
        @Nullable Instant startedAt,
        Instant seenAt,
        List<Publishes> publishes,
        List<Consumes> consumes) {

    /**
     * A channel that a node relays.
     *
     * @param channel its name
     * @param destination {@code local}, or the kind of broker with its topic or queue
     */
    public record Publishes(String channel, String destination) {}

    /**
     * A consumer that a node has.
     *
     * @param channel as {@code @Incoming} names it
     * @param consumer its name
     * @param reception such as {@code receiving}; null unless the node runs
     * @param lagRecords how many records wait in the node's partitions; null if that is unknown
     */
    public record Consumes(
            String channel,
            String consumer,
            @Nullable String reception,
            @Nullable Long lagRecords) {}
}
