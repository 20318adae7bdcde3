package org.eeoutbox.internal.report;

import java.time.Duration;
import org.eeoutbox.internal.consumer.Parking;
import org.jspecify.annotations.Nullable;

/**
 * What one node knows about one of its consumers. Durations are in whole seconds.
 *
 * @param channel as {@code @Incoming} names it
 * @param consumer its name
 * @param intake how its channel's events arrive
 * @param calls what its calls are doing
 * @param failure the last one, while its circuit breaker is open or a broker's message is retried
 */
public record ConsumerReport(
        String channel,
        String consumer,
        Intake intake,
        Calls calls,
        @Nullable FailureSummary failure) {

    /**
     * How a channel's events arrive on a node.
     *
     * @param reception whether they do
     * @param records how many wait in the node's partitions; null if that is unknown
     * @param lag how long the latest messages had waited in the broker; zero if they were not late
     * @param retrying how long a message that holds back later ones has been retried, or zero
     * @param partitions null around a rebalance, without a consumer group, and if the connector does not report them
     */
    public record Intake(
            Reception reception,
            @Nullable Long records,
            Duration lag,
            Duration retrying,
            @Nullable PartitionShare partitions) {

        /** That of a channel without a broker. */
        public static final Intake LOCAL = new Intake(Reception.LOCAL, null, Duration.ZERO, Duration.ZERO);

        /**
         * Describes a channel whose partitions are unknown.
         *
         * @param reception whether events arrive
         * @param records how many wait, or null
         * @param lag how long the latest messages had waited
         * @param retrying how long a message has been retried
         */
        public Intake(Reception reception, @Nullable Long records, Duration lag, Duration retrying) {
            this(reception, records, lag, retrying, null);
        }
    }

    /**
     * A part of a consumer group's partitions.
     *
     * @param held the number of partitions in this part
     * @param total the number in all topics that the channel reads
     */
    public record PartitionShare(int held, int total) {}

    /**
     * A consumer's calls on a node.
     *
     * @param longest null unless one has been running for some seconds
     * @param stopping the number of calls that do not return, if they have stopped the consumer
     * @param busiest whether it has lately taken the most time of its channel's consumers
     * @param diverted whether its events are parked without a call, so that it delays no other consumer
     * @param bottleneck what limits its throughput
     */
    public record Calls(
            @Nullable LongCall longest, int stopping, boolean busiest, boolean diverted, Bottleneck bottleneck) {

        /** Those of an idle consumer. */
        public static final Calls NONE = new Calls(null, 0, false, false, Bottleneck.UNKNOWN);
    }

    /**
     * A call that is still running.
     *
     * @param method the names of the bean's class and the method
     * @param elapsed how long it has been running
     * @param expected whether it would seem to hang, but {@code slow-after} allows it
     */
    public record LongCall(String method, Duration elapsed, boolean expected) {}

    /**
     * Names the consumer's row in the status.
     *
     * @return such as {@code orders@billing}
     */
    public String ownChannel() {
        return Parking.channel(channel, consumer);
    }
}
