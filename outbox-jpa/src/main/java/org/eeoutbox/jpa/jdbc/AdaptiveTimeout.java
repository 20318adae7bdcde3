package org.eeoutbox.jpa.jdbc;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * A timeout that nobody has configured must not stop a database that is merely slow. So it grows to three times the longest
 * recent wait, and a statement that was cancelled succeeds in one of its retries. Thread-safe.
 */
@NullMarked
final class AdaptiveTimeout {

    private static final int FACTOR = 3;
    private static final long MEMORY_NANOS = Duration.ofHours(1).toNanos();

    private final long minimumMillis;
    private final LongSupplier nanoClock;
    private long raisedMillis;
    private long raisedAt;

    AdaptiveTimeout(Duration minimum, LongSupplier nanoClock) {
        this.minimumMillis = minimum.toMillis();
        this.nanoClock = nanoClock;
    }

    long nanoTime() {
        return nanoClock.getAsLong();
    }

    synchronized int millis() {
        if (nanoTime() - raisedAt > MEMORY_NANOS) {
            raisedMillis = 0;
        }
        return (int) Math.min(Integer.MAX_VALUE, Math.max(minimumMillis, raisedMillis));
    }

    /** Records a wait after which the connection still worked. */
    synchronized void record(Duration wait) {
        long needed = FACTOR * wait.toMillis();
        int current = millis();
        if (needed > current / 2) {
            raisedMillis = Math.max(current, needed);
            raisedAt = nanoTime();
        }
    }
}
