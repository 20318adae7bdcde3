package org.eeoutbox.kafka;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The polled records that the subscriber has not got yet. Thread-safe. */
final class RecordQueue {

    private final Queue<ReceivedRecord> records = new ArrayDeque<>();

    synchronized void add(ReceivedRecord record) {
        records.add(record);
    }

    /** Skips the records of revoked assignments. */
    synchronized @Nullable ReceivedRecord poll() {
        ReceivedRecord next = records.poll();
        while (next != null && next.assignment().isRevoked()) {
            next = records.poll();
        }
        return next;
    }

    /** Frees the records of revoked assignments. */
    synchronized void purge() {
        records.removeIf(record -> record.assignment().isRevoked());
    }
}
