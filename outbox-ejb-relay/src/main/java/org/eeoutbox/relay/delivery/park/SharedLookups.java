package org.eeoutbox.relay.delivery.park;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;

/**
 * Lets the messages that a broker's channel has read ahead share one look-up of parked events. Thread-safe.
 *
 * <p>A message joins a group only if its predecessors have finished on this node, and a group takes no more messages once its
 * first look-up has begun. The look-up therefore sees every copy that was parked for a member's predecessor.
 */
public final class SharedLookups {

    /** Bounds a group whose messages never ask, because they are delivered in batches. */
    static final int MAX_AGGREGATES = 256;

    /** An operator may request a catch-up while a message waits for a thread or for another consumer. */
    static final Duration VALIDITY = Duration.ofMillis(250);

    private final LongSupplier clock;
    private Group open = new Group();

    public SharedLookups(LongSupplier nanoClock) {
        this.clock = nanoClock;
    }

    /** Adds a message whose aggregate has no earlier message that is unfinished on this node. */
    public synchronized Group join(Aggregate aggregate) {
        if (open.closed || open.aggregates.size() == MAX_AGGREGATES) {
            open = new Group();
        }
        open.aggregates.add(aggregate);
        return open;
    }

    /** Messages that have arrived before the first of them was delivered. */
    public final class Group {

        private final Set<Aggregate> aggregates = new HashSet<>();
        private final EmptyQueues queues = new EmptyQueues(() -> aggregates);
        private boolean closed;
        private long closedAt;

        private Group() {}

        /** Closes the group, and returns its look-up. Empty if that is outdated, or if a query for one aggregate is cheaper. */
        public Optional<EmptyQueues> queues() {
            long now = clock.getAsLong();
            synchronized (SharedLookups.this) {
                if (!closed) {
                    closed = true;
                    closedAt = now;
                }
                return aggregates.size() > 1 && now - closedAt < VALIDITY.toNanos()
                        ? Optional.of(queues)
                        : Optional.empty();
            }
        }
    }
}
