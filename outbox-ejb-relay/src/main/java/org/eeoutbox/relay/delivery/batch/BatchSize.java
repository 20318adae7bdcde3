package org.eeoutbox.relay.delivery.batch;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * How many events a channel's next batch may have. Fewer than configured while calls are slow, so that a batch takes about a
 * tenth of {@code slow-after}. Thread-safe.
 */
final class BatchSize {

    private static final int SHARE_OF_SLOW = 10;

    /** The approximate number of recent events that the moving average of call durations covers. */
    private static final double MEMORY = 16;

    /**
     * Caps a call's duration in the average, as a multiple of a batch's target duration. One rare hang would otherwise
     * disable batches for a long time.
     */
    private static final double OUTLIER = 4;

    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final int most;
    private final double targetNanos;
    private final LongSupplier clock;
    private double meanNanos;
    private volatile int limit;
    private volatile long pausedUntil;

    BatchSize(int most, Duration slowAfter, LongSupplier nanoClock) {
        this.most = most;
        this.limit = most;
        this.targetNanos = (double) slowAfter.toNanos() / SHARE_OF_SLOW;
        this.clock = nanoClock;
        this.pausedUntil = nanoClock.getAsLong();
    }

    int get() {
        return most == 1 || clock.getAsLong() - pausedUntil < 0 ? 1 : limit;
    }

    /**
     * Adjusts the batch size after a batch or a single delivery has processed {@code events} events in {@code nanos}
     * nanoseconds.
     */
    synchronized void observe(int events, long nanos) {
        if (most > 1 && events > 0) {
            double each = Math.min((double) nanos / events, OUTLIER * targetNanos);
            meanNanos += (each - meanNanos) * Math.min(1, events / MEMORY);
            limit = (int) Math.max(1, Math.min(most, targetNanos / Math.max(1, meanNanos)));
        }
    }

    /** Disables batches for a minute. */
    void pause() {
        pausedUntil = clock.getAsLong() + PAUSE.toNanos();
    }
}
