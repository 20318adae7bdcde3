package org.eeoutbox.internal.connector;

import java.util.List;
import java.util.function.DoubleSupplier;

/** What a connector knows about its incoming channels on this node. A thread-safe CDI bean; there may be several. */
public interface ReceiverStatus {

    /** Whether a channel receives. */
    enum Condition {
        /** It receives, or has nothing to receive. */
        WORKING,
        /** It receives nothing, and the connector keeps trying. */
        FAILING,
        /** Only a restart of the application can help. */
        DEAD
    }

    /**
     * One incoming channel.
     *
     * @param channel its name in the configuration
     * @param condition whether it receives
     * @param text the details, for a person
     */
    record State(String channel, Condition condition, String text) {}

    /** Learns of each partition once. */
    @FunctionalInterface
    interface LagListener {

        /**
         * Receives a partition that this node has been assigned.
         *
         * @param channel the incoming channel
         * @param topic the partition's topic
         * @param partition its number
         * @param lag the offsets from its first unfinished record to its end; NaN while another node has it
         */
        void found(String channel, String topic, int partition, DoubleSupplier lag);
    }

    /**
     * Reports on the channels, without blocking.
     *
     * @return one state for each
     */
    List<State> states();

    /**
     * Replaces the listener.
     *
     * @param listener learns of past partitions at once, and of further ones on a thread of the connector
     */
    void watchLag(LagListener listener);
}
