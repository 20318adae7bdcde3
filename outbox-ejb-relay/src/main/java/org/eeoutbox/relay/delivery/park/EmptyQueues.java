package org.eeoutbox.relay.delivery.park;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.eeoutbox.relay.delivery.route.Route;

/**
 * Caches which aggregates of one claim or batch have no parked events, with one look-up for each consumer and store.
 * Thread-safe.
 *
 * <p>The result stays valid for the whole claim or batch. An event's predecessors were either finished before the
 * look-up, or belong to the same claim or batch. Each of the latter has then succeeded here, or has been {@linkplain
 * #forget parked here}. Another node can at most park a second copy of one. The same is true of a result that was read
 * in one snapshot with the claim's events, which saves the look-up.
 */
public final class EmptyQueues {

    private record Question(ConsumerParking parking, String store) {}

    private record Queue(Question question, Aggregate aggregate) {}

    private final Supplier<Set<Aggregate>> aggregates;
    private final BiPredicate<ConsumerParking, Route.Queue> emptyWhenClaimed;
    private final Set<Queue> forgotten = new HashSet<>();
    private final Map<Question, Set<Aggregate>> known = new HashMap<>();

    public EmptyQueues(Supplier<Set<Aggregate>> aggregates) {
        this(aggregates, (parking, queue) -> false);
    }

    public EmptyQueues(
            Supplier<Set<Aggregate>> aggregates, BiPredicate<ConsumerParking, Route.Queue> emptyWhenClaimed) {
        this.aggregates = aggregates;
        this.emptyWhenClaimed = emptyWhenClaimed;
    }

    /** Returns a cache that reports no queue as empty, so that each event is checked in the database. */
    public static EmptyQueues unknown() {
        return new EmptyQueues(Set::of);
    }

    /** Whether a queue of parked copies is known to be empty. A look-up that fails is not repeated. */
    synchronized boolean contains(ConsumerParking parking, Route.Queue queue) {
        Question question = new Question(parking, queue.store().name());
        if (forgotten.contains(new Queue(question, queue.aggregate()))) {
            return false;
        }
        if (emptyWhenClaimed.test(parking, queue)) {
            return true;
        }
        Set<Aggregate> empty = known.get(question);
        if (empty == null) {
            empty = new HashSet<>();
            known.put(question, empty);
            empty.addAll(parking.withoutQueue(queue.store(), aggregates.get()));
        }
        return empty.contains(queue.aggregate());
    }

    /** Stops treating a queue as empty, because one of its aggregate's events may be about to be parked. */
    public synchronized void forget(ConsumerParking parking, Route.Queue queue) {
        forgotten.add(new Queue(new Question(parking, queue.store().name()), queue.aggregate()));
    }
}
