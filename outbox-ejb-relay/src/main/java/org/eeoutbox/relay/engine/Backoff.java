package org.eeoutbox.relay.engine;

import java.util.function.DoubleSupplier;

/** Exponential back-off, half of it jitter so that nodes that failed together do not come back together. */
public final class Backoff {

    private static final int MAX_DOUBLINGS = 30;

    private final long minNanos;
    private final long maxNanos;
    private final DoubleSupplier random;

    public Backoff(long minNanos, long maxNanos, DoubleSupplier random) {
        this.minNanos = minNanos;
        this.maxNanos = maxNanos;
        this.random = random;
    }

    /** The delay in nanoseconds after the given number of failures in a row, from 1. */
    public long after(int failures) {
        return jitter(Math.min(maxNanos, minNanos * (double) (1L << Math.min(failures - 1, MAX_DOUBLINGS))));
    }

    /** The delay after very many failures. */
    long longest() {
        return jitter(maxNanos);
    }

    private long jitter(double full) {
        return (long) (full / 2 + full / 2 * random.getAsDouble());
    }
}
