package org.eeoutbox.relay.delivery.park;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.eeoutbox.relay.delivery.route.Route;

/**
 * Which aggregates of one claim or batch have no parked events, asked once for each consumer and store. Thread-safe.
 *
 * <p>The answer holds for the whole claim or batch. An event's earlier ones were either finished before the question, or belong
 * to the same claim or batch. Each of those has then succeeded here, or has been {@linkplain #forget parked here}. Another node
 * can at most park a second copy of one.
 */
public final class EmptyQueues {

    private record Question(Hold hold, String store) {}

    private final Supplier<Set<Aggregate>> aggregates;
    private final Map<Question, Set<Aggregate>> known = new HashMap<>();

    public EmptyQueues(Supplier<Set<Aggregate>> aggregates) {
        this.aggregates = aggregates;
    }

    /** Knows of no aggregate. */
    public static EmptyQueues unknown() {
        return new EmptyQueues(Set::of);
    }

    /** False if it is not known. A question that fails is not asked again. */
    synchronized boolean contains(Hold hold, Route.Queue queue) {
        Question question = new Question(hold, queue.store().name());
        Set<Aggregate> empty = known.get(question);
        if (empty == null) {
            empty = new HashSet<>();
            known.put(question, empty);
            empty.addAll(hold.withoutQueue(queue.store(), aggregates.get()));
        }
        return empty.contains(queue.aggregate());
    }

    /** One of the aggregate's events may be about to be parked. */
    public synchronized void forget(Hold hold, Route.Queue queue) {
        Set<Aggregate> empty = known.get(new Question(hold, queue.store().name()));
        if (empty != null) {
            empty.remove(queue.aggregate());
        }
    }
}
