package org.eeoutbox.relay.engine;

import org.jspecify.annotations.NullMarked;

/**
 * Divides a part of the heap among the workers of all channels and stores. Thread-safe.
 *
 * <p>A worker may hold what the others leave, up to {@code batch-bytes}. It never waits for their bytes, because it holds shard locks
 * and a hanging call keeps its event. So each running worker may always hold an equal share, even if the sum then exceeds the budget.
 */
@NullMarked
final class ClaimMemory {

    /** Small, because the budget can be exceeded, and drivers, connectors and consumers copy each payload. */
    private static final int HEAP_FRACTION = 16;

    private final long budget;
    private final long batchBytes;
    private long heldByAll;
    private int workers;

    ClaimMemory(long heapBytes, long batchBytes) {
        this.budget = heapBytes / HEAP_FRACTION;
        this.batchBytes = batchBytes;
    }

    Share newShare() {
        return new Share();
    }

    /** One worker's part. It counts between {@link #enter} and {@link #leave}. */
    final class Share {
        private long held;

        void enter() {
            synchronized (ClaimMemory.this) {
                workers++;
            }
        }

        void leave() {
            synchronized (ClaimMemory.this) {
                hold(0);
                workers--;
            }
        }

        /** The most bytes that the worker may hold now. At least 1, so that it can always claim one event. */
        long limit() {
            synchronized (ClaimMemory.this) {
                long equalShare = budget / Math.max(1, workers);
                long leftByOthers = budget - (heldByAll - held);
                return Math.max(1, Math.min(batchBytes, Math.max(equalShare, leftByOthers)));
            }
        }

        /** Returns the byte limit of the first of several claims, and counts it as held until the next {@link #hold}. */
        long reserve(long inUse, int claims) {
            synchronized (ClaimMemory.this) {
                long bytes = Math.max(1, (limit() - inUse) / claims);
                hold(inUse + bytes);
                return bytes;
            }
        }

        /** Records how many bytes the worker has in memory. */
        void hold(long bytes) {
            synchronized (ClaimMemory.this) {
                heldByAll += bytes - held;
                held = bytes;
            }
        }
    }
}
