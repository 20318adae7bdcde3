package org.eeoutbox.jpa.store.relay;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.jpa.store.BlockedAggregates;
import org.eeoutbox.jpa.store.EventTable.Row;

/** Detects, from the rows that claims read anyway, that a few aggregates fill the head of a shard. */
final class BusyAggregates {

    /**
     * The number of claimed events in each sample that is searched for busy aggregates, whatever the size of the
     * claims.
     */
    static final int SAMPLE = 500;

    private static final int BUSY = SAMPLE / 100;
    private static final int DOMINANT = SAMPLE / 32;

    private final Map<BlockedAggregates.Key, Integer> sample = new HashMap<>();
    private Set<BlockedAggregates.Key> busy = Set.of();
    private boolean dominate;
    private long events;
    private long lastPosition;

    /**
     * Adds a claim's rows to the sample of events per aggregate. Rows that are read again, as during a broker outage,
     * count once.
     */
    void count(List<Row> head) {
        for (Row row : head) {
            if (row.event().position() > lastPosition && !row.isHeld()) {
                lastPosition = row.event().position();
                sample.merge(row.aggregate(), 1, Integer::sum);
                events++;
                if (events % SAMPLE == 0) {
                    endSample();
                }
            }
        }
    }

    /**
     * Determines from a full sample which aggregates are busy, and whether they dominate the shard. A dominant
     * aggregate must have been busy in the previous sample too, so short bursts do not count.
     */
    private void endSample() {
        Set<BlockedAggregates.Key> now = new HashSet<>();
        int ofDominant = 0;
        for (Map.Entry<BlockedAggregates.Key, Integer> each : sample.entrySet()) {
            if (each.getValue() >= BUSY) {
                now.add(each.getKey());
            }
            if (each.getValue() >= DOMINANT && busy.contains(each.getKey())) {
                ofDominant += each.getValue();
            }
        }
        busy = now;
        dominate = ofDominant > SAMPLE / 2;
        sample.clear();
    }

    boolean dominate() {
        return dominate;
    }

    Set<BlockedAggregates.Key> keys() {
        return busy;
    }

    /** Returns the total number of claimed events in all samples so far. */
    long events() {
        return events;
    }
}
