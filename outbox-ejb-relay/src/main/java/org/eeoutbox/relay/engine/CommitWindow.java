package org.eeoutbox.relay.engine;

import org.jspecify.annotations.NullMarked;

/** The application's commits during one interval. Not thread-safe. */
@NullMarked
final class CommitWindow {

    private static final long MIN_NANOS = 200_000_000;
    private static final long MAX_NANOS = 2_000_000_000;

    /** Fewer say too little about the commit time. */
    private static final int MIN_COMMITS = 20;

    /** Throughput falls as the mean commit time rises, so this is about what the application may lose. */
    private static final double TOLERATED_SLOWDOWN = 0.10;

    /** A long claim can delay a few commits a lot without moving the mean. */
    private static final double TOLERATED_TAIL_SLOWDOWN = 0.20;

    private static final int MIN_COMMITS_FOR_TAIL = 100;

    private final long start;
    private int commits;
    private long events;
    private double sum;
    private double sumOfSquares;

    CommitWindow(long start) {
        this.start = start;
    }

    void add(long commitNanos, int firedEvents) {
        commits++;
        events += firedEvents;
        sum += commitNanos;
        sumOfSquares += (double) commitNanos * commitNanos;
    }

    boolean isComplete(long now) {
        return now - start >= (commits >= MIN_COMMITS ? MIN_NANOS : MAX_NANOS);
    }

    /** Whether the application was all but idle. */
    boolean isQuiet(long now) {
        return commits < MIN_COMMITS || now - start > 2 * MAX_NANOS;
    }

    /** 1 for the shortest window; more if commits are rare. */
    double length(long now) {
        return (double) (now - start) / MIN_NANOS;
    }

    double arrivalRate(long now) {
        return perSecond(events, now);
    }

    double perSecond(long count, long now) {
        return count * 1e9 / Math.max(1, now - start);
    }

    /** Whether commits took longer than tolerated. The means must also differ by more than their standard error. */
    boolean isSlowerThan(CommitWindow baseline) {
        double error = Math.sqrt(variance() / commits + baseline.variance() / baseline.commits);
        boolean tailKnown = Math.min(commits, baseline.commits) >= MIN_COMMITS_FOR_TAIL;
        return mean() > baseline.mean() * (1 + TOLERATED_SLOWDOWN) + error
                || (tailKnown && tail() > baseline.tail() * (1 + TOLERATED_TAIL_SLOWDOWN));
    }

    private double mean() {
        return sum / commits;
    }

    /** Stands in for p99. */
    private double tail() {
        return mean() + 3 * Math.sqrt(variance());
    }

    private double variance() {
        return Math.max(0, sumOfSquares / commits - mean() * mean());
    }
}
