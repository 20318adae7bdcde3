package org.eeoutbox.internal.connector;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Whether an incoming channel receives on this node.
 *
 * @param channel its name in the configuration
 * @param state what the evidence shows
 * @param since when the state began; empty if it is disabled or unknown
 * @param detail for a person: the cause if it does not receive, and otherwise what it receives from; may be empty
 * @param needsRestart whether it has stopped, and a restart of the application would help
 * @param awaitsTopic whether its only problem is a missing topic or a paused consumer, which is the same on every node
 * @param lags by this node's partitions, the offsets from the first unfinished record to the end; NaN if unknown
 * @param lost how many offsets the broker has deleted before they were read, since the application's start
 * @param groupPartitions how many partitions its consumer group has to read; 0 if that is unknown, and around a rebalance
 */
public record IncomingStatus(
        String channel,
        State state,
        Optional<Instant> since,
        String detail,
        boolean needsRestart,
        boolean awaitsTopic,
        Map<Partition, Double> lags,
        long lost,
        int groupPartitions) {

    /** Whether a channel receives. */
    public enum State {
        /** The broker has not answered yet. */
        STARTING,
        /** The broker answers, even if it has no messages. */
        RECEIVING,
        /** It receives nothing, or nothing from some partitions, and keeps trying. */
        NOT_RECEIVING,
        /** The configuration turns it off. */
        DISABLED,
        /** It has ended, and does not try again. */
        STOPPED,
        /** Its connector reports nothing to the outbox. */
        UNKNOWN;

        /**
         * Names the state for a person.
         *
         * @return such as "not receiving"
         */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }

        /**
         * Tells a fault from an intended or unknown state.
         *
         * @return whether an operator should act
         */
        public boolean isFailing() {
            return this == NOT_RECEIVING || this == STOPPED;
        }
    }

    /**
     * A part of a channel that has a lag of its own.
     *
     * @param topic its topic
     * @param number its number within the topic
     */
    public record Partition(String topic, int number) {}

    /**
     * Measures the state's age on this node's clock, from which {@link #since} was read.
     *
     * @return empty if it is disabled or unknown
     */
    public Optional<Duration> age() {
        return since.map(start -> Duration.between(start, Instant.now()));
    }

    /**
     * Describes a channel for which no loop runs.
     *
     * @param channel its name
     * @param state disabled or unknown
     * @param detail why
     * @return a status without a time or a lag
     */
    public static IncomingStatus withoutEvidence(String channel, State state, String detail) {
        return new IncomingStatus(channel, state, Optional.empty(), detail, false, false, Map.of(), 0, 0);
    }
}
