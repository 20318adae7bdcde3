package org.eeoutbox.lab;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Counts lost, repeated and reordered events by their sequences, which start at 1 in each aggregate. Not thread-safe. */
@NullMarked
public final class Tally {

    /** How a delivery relates to the earlier ones of its aggregate. */
    public enum Arrival {
        /** It follows the highest sequence so far. */
        NEXT,
        /** It leaves a gap. */
        EARLY,
        /** It is a new event whose sequence is not above the highest so far. */
        LATE,
        /** Its event has arrived before. */
        REPEATED
    }

    private final Set<Object> ids = new HashSet<>();
    private final Map<String, NavigableSet<Long>> sequences = new HashMap<>();
    private final Map<Arrival, Integer> counts = new EnumMap<>(Arrival.class);

    /** Records the next delivery. Deliveries with equal ids are those of one event. */
    public Arrival add(String aggregate, Object id, long sequence) {
        Arrival arrival = Arrival.REPEATED;
        if (ids.add(id)) {
            NavigableSet<Long> seen = sequences.computeIfAbsent(aggregate, key -> new TreeSet<>());
            long next = seen.isEmpty() ? 1 : seen.last() + 1;
            arrival = sequence == next ? Arrival.NEXT : sequence > next ? Arrival.EARLY : Arrival.LATE;
            seen.add(sequence);
        }
        counts.merge(arrival, 1, Integer::sum);
        return arrival;
    }

    /** The number of such deliveries. */
    public int count(Arrival arrival) {
        return counts.getOrDefault(arrival, 0);
    }

    /** The number of different events. */
    public int events() {
        return ids.size();
    }

    /** The number of different aggregates. */
    public int aggregates() {
        return sequences.size();
    }

    /** The number of sequences that are missing below the aggregate's highest. */
    public int lost(String aggregate) {
        NavigableSet<Long> seen = sequences.get(aggregate);
        return seen == null ? 0 : (int) (seen.last() - seen.size());
    }

    /** Whether the first deliveries of each aggregate had the sequences 1, 2, 3 and so on. */
    public boolean isInOrder() {
        return count(Arrival.NEXT) == events();
    }

    @Override
    public String toString() {
        return counts + " of " + sequences;
    }
}
