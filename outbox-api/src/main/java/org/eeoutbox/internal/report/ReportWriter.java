package org.eeoutbox.internal.report;

import java.util.List;

/** Stores the reports of one run of a node. Not thread-safe. */
public interface ReportWriter {

    /**
     * Another running node that relays one of this node's channels to another destination.
     *
     * @param channel the channel
     * @param node the other node's name
     * @param destination the other node's destination
     */
    record Conflict(String channel, String node, String destination) {}

    /**
     * Replaces the node's report.
     *
     * @param report always with the same id
     * @return the present conflicts
     * @throws org.eeoutbox.OutboxStoreException if the database fails or denies it
     */
    List<Conflict> write(NodeReport report);

    /**
     * Tells what the last {@link #write} has found. Any thread may ask.
     *
     * @param channel one that this node consumes or publishes
     * @return whether another application shares its group, or a node has published it to a wrong destination
     */
    boolean hasMissedEvents(String channel);

    /**
     * Records a clean stop, if a report has been written.
     *
     * @throws org.eeoutbox.OutboxStoreException if the database fails or denies it
     */
    void stopped();
}
