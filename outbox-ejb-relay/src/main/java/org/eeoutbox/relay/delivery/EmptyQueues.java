package org.eeoutbox.relay.delivery;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.eeoutbox.relay.delivery.Aggregates.Aggregate;

/**
 * Which aggregates of one claim or batch have no parked events, asked once for each consumer. Thread-safe.
 *
 * <p>The answer holds for the whole claim or batch. An event's earlier ones were either finished before the question, or belong
 * to the same claim or batch. Each of those has then succeeded here, or has been {@linkplain #forget parked here}. Another node
 * can at most park a second copy of one.
 */
final class EmptyQueues {

    private final Supplier<Set<Aggregate>> aggregates;
    private final Map<Hold, Set<Aggregate>> known = new HashMap<>();

    EmptyQueues(Supplier<Set<Aggregate>> aggregates) {
        this.aggregates = aggregates;
    }

    /** Knows of no aggregate. */
    static EmptyQueues unknown() {
        return new EmptyQueues(Set::of);
    }

    /** False if it is not known. A question that fails is not asked again. */
    synchronized boolean contains(Hold hold, Aggregate aggregate) {
        Set<Aggregate> empty = known.get(hold);
        if (empty == null) {
            empty = new HashSet<>();
            known.put(hold, empty);
            empty.addAll(hold.withoutQueue(aggregates.get()));
        }
        return empty.contains(aggregate);
    }

    /** One of the aggregate's events may be about to be parked. */
    synchronized void forget(Hold hold, Aggregate aggregate) {
        Set<Aggregate> empty = known.get(hold);
        if (empty != null) {
            empty.remove(aggregate);
        }
    }
}
