package org.eeoutbox.internal.consumer;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.operations.ConsumerGap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Detects the events that a new consumer misses during a rolling deployment, because an older node without it delivers
 * them. Thread-safe.
 */
@NullMarked
public interface MissedEvents {

    /** The event type that is recorded for a consumer that accepts all types. */
    String ANY_TYPE = "*";

    /** The maximum length of an event type that can be recorded. */
    int MAX_TYPE = 255;

    /**
     * The events of one type on one channel.
     *
     * @param channel its name
     * @param type the event type, or {@link #ANY_TYPE}
     */
    record Events(String channel, String type) {
        /**
         * Compares two sets of events.
         *
         * @param other the possible subset
         * @return whether all of the other's events are among these
         */
        public boolean include(Events other) {
            return channel.equals(other.channel) && (type.equals(ANY_TYPE) || type.equals(other.type));
        }
    }

    /**
     * Events that a node has delivered.
     *
     * @param events their channel and type
     * @param satisfied the other nodes' consumers that have got a copy of them, or did not need one
     */
    record Delivered(Events events, Set<String> satisfied) {}

    /**
     * A period in which a consumer has not got some events.
     *
     * @param report what operators are shown
     * @param mayBeRename whether the nodes without the consumer had another one instead, so that nothing may be missing
     */
    record Gap(ConsumerGap report, boolean mayBeRename) {}

    /** How a channel's events reach its consumers. */
    enum Transport {
        /** The relay delivers the events in process, without a broker. */
        LOCAL,
        /** The application publishes the events to a broker and reads them back, so its history has them. */
        LOOPBACK,
        /** The events come from a broker, and are not known to be in the application's history. */
        BROKER
    }

    /**
     * One consumer's subscription to one event type.
     *
     * @param events the channel and the event type
     * @param consumer the consumer's name
     * @param ignoresDuplicates whether a replay cannot repeat its effect
     * @param transport how the events reach the consumer
     * @param namesWithoutInbox the other names that it would have without {@code @Idempotent}
     */
    record Interest(
            Events events,
            String consumer,
            boolean ignoresDuplicates,
            Transport transport,
            Set<String> namesWithoutInbox) {}

    /**
     * Records a node's consumers. The node repeats this every ten minutes.
     *
     * @param own the subscriptions of all the node's consumers
     * @param started what an earlier call has returned, or null
     * @param startNanos the node's start, by {@link System#nanoTime}
     * @return the node's start by the database's clock
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    Instant announce(List<Interest> own, @Nullable Instant started, long startNanos);

    /**
     * Records which of a node's deliveries the consumers of other nodes have missed. Costs one query if there are no
     * newer nodes.
     *
     * @param own the subscriptions that were passed to {@link #announce}
     * @param started as {@link #announce} has returned it
     * @param delivered when the node has last delivered each type, by {@link System#nanoTime}
     * @return the open gaps of all nodes
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    List<Gap> compare(List<Interest> own, Instant started, Map<Delivered, Long> delivered);

    /**
     * Records that a node has stopped. No missed events are reported for its consumers until another node that has them
     * calls {@link #compare}.
     *
     * @param own the subscriptions that were passed to {@link #announce}
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    void withdraw(List<Interest> own);
}
