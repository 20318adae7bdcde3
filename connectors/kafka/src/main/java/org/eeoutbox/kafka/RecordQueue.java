package org.eeoutbox.kafka;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes polled records to a subscriber as it requests them, one at a time. A waiting record is passed on the requesting thread.
 * A new one goes through the executor, since the subscriber may block and the polling thread must not. Thread-safe.
 */
final class RecordQueue {

    private final Queue<ReceivedRecord> records = new ArrayDeque<>();
    private final Consumer<ReceivedRecord> subscriber;
    private final Executor executor;
    private long demand;
    private boolean emitting;
    private boolean closed;

    /** The subscriber must not throw. */
    RecordQueue(Consumer<ReceivedRecord> subscriber, Executor executor) {
        this.subscriber = subscriber;
        this.executor = executor;
    }

    synchronized void add(ReceivedRecord record) {
        records.add(record);
        if (claim()) {
            executor.execute(this::emit);
        }
    }

    void request(long count) {
        synchronized (this) {
            demand += Math.min(count, Long.MAX_VALUE - demand);
            if (!claim()) {
                return;
            }
        }
        emit();
    }

    private boolean claim() {
        boolean claimed = !emitting && !closed && demand > 0 && !records.isEmpty();
        emitting |= claimed;
        return claimed;
    }

    private void emit() {
        for (ReceivedRecord next = next(); next != null; next = next()) {
            subscriber.accept(next);
        }
    }

    private synchronized @Nullable ReceivedRecord next() {
        while (!closed && demand > 0 && !records.isEmpty()) {
            ReceivedRecord next = records.remove();
            if (!next.assignment().isRevoked()) {
                demand--;
                return next;
            }
        }
        emitting = false;
        return null;
    }

    /** Frees the records of revoked assignments. */
    synchronized void purge() {
        records.removeIf(record -> record.assignment().isRevoked());
    }

    synchronized void close() {
        closed = true;
    }
}
