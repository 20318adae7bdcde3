package org.eeoutbox.bench.suite.interference;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** A measurement window that ends early when the backlog is gone, so that no idle time counts as drain time. */
@NullMarked
final class DrainWindow {

    private static final long POLL_MILLIS = 50;

    private final LongSupplier published;
    private final long backlog;
    private final LongSupplier nanoTime;
    private final long publishedAtStart;
    private final long start;
    private final long maxNanos;
    private double perSecond;

    /**
     * Opens the window.
     *
     * @param published counts the records that the broker has
     * @param backlog the count at which the window ends early
     */
    DrainWindow(LongSupplier published, long backlog, Duration max, LongSupplier nanoTime) {
        this.published = published;
        this.backlog = backlog;
        this.nanoTime = nanoTime;
        maxNanos = max.toNanos();
        publishedAtStart = published.getAsLong();
        start = nanoTime.getAsLong();
        if (publishedAtStart >= backlog) {
            throw new IllegalStateException("The backlog of " + backlog + " events was gone before the measurement.");
        }
    }

    /** Updates {@link #perSecond} and returns whether the window has ended. */
    boolean poll() {
        long count = published.getAsLong();
        long elapsed = nanoTime.getAsLong() - start;
        perSecond = (count - publishedAtStart) * 1e9 / elapsed;
        return count >= backlog || elapsed >= maxNanos;
    }

    void awaitEnd() throws InterruptedException {
        do {
            Thread.sleep(POLL_MILLIS);
        } while (!poll());
    }

    /** Records per second up to the last poll. */
    double perSecond() {
        return perSecond;
    }
}
