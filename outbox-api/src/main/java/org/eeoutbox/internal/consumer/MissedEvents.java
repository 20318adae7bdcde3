package org.eeoutbox.internal.consumer;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.operations.ConsumerGap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lets a node find out that it has delivered events which a consumer of newer nodes should have got. Thread-safe. */
@NullMarked
public interface MissedEvents {

    /** The type of a consumer that takes all events. */
    String ANY_TYPE = "*";

    /** The longest type that can be recorded. */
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
         * @param other any
         * @return whether all of the other's events are among these
         */
        public boolean include(Events other) {
            return channel.equals(other.channel) && (type.equals(ANY_TYPE) || type.equals(other.type));
        }
    }

    /** How a channel's events reach its consumers. */
    enum Transport {
        /** From the relay. */
        LOCAL,
        /** Through a broker to which the application has published them, so that its history has them. */
        LOOPBACK,
        /** From a broker alone. */
        BROKER
    }

    /**
     * Events that a consumer takes.
     *
     * @param events which
     * @param consumer its name
     * @param ignoresDuplicates whether a replay cannot repeat its effect
     * @param transport how they reach it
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
     * @param own all that its consumers take
     * @param started what an earlier call has returned, or null
     * @param startNanos the node's start, by {@link System#nanoTime}
     * @return the node's start by the database's clock; null if the tables are too old
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    @Nullable
    Instant announce(List<Interest> own, @Nullable Instant started, long startNanos);

    /**
     * Records which of a node's deliveries other nodes' consumers have missed. If there are no newer nodes, it is one query.
     *
     * @param own as announced
     * @param started as {@link #announce} has returned it
     * @param delivered when the node has last delivered each type, by {@link System#nanoTime}
     * @return the open gaps of all nodes
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    List<ConsumerGap> compare(List<Interest> own, Instant started, Map<Events, Long> delivered);

    /**
     * Records that a node has stopped. Its consumers have no gaps until another node that has them calls {@link #compare}.
     *
     * @param own as announced
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    void withdraw(List<Interest> own);
}
