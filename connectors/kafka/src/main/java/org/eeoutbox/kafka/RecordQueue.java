package org.eeoutbox.kafka;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import org.eeoutbox.internal.connector.Assignment;
import org.jspecify.annotations.Nullable;

/**
 * The polled records that the subscriber has not got yet. The partitions take turns, since a fetch brings thousands of one partition's
 * records in a row, which would make the others look dead to a slow consumer. {@link OwnedPartitions} bounds the memory. Thread-safe.
 */
final class RecordQueue {

    /** The assignments that have records, in the order of their turns. */
    private final Map<Assignment, Queue<ReceivedRecord>> records = new LinkedHashMap<>();

    synchronized void add(ReceivedRecord record) {
        records.computeIfAbsent(record.assignment(), any -> new ArrayDeque<>()).add(record);
    }

    /** Skips the records of revoked assignments. */
    synchronized @Nullable ReceivedRecord poll() {
        while (!records.isEmpty()) {
            Assignment next = records.keySet().iterator().next();
            Queue<ReceivedRecord> own = requireNonNull(records.remove(next));
            if (!next.isRevoked()) {
                if (own.size() > 1) {
                    records.put(next, own);
                }
                return own.remove();
            }
        }
        return null;
    }

    /** Frees the records of revoked assignments. */
    synchronized void purge() {
        records.keySet().removeIf(Assignment::isRevoked);
    }
}
