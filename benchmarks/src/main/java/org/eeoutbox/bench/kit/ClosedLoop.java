package org.eeoutbox.bench.kit;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** Threads that each run one transaction after the other, and the times of those in a window. Thread-safe. */
@NullMarked
public final class ClosedLoop {

    private final LongSupplier nanoTime;
    private final List<Future<?>> loops = new ArrayList<>();
    private LongStream.Builder durations = LongStream.builder();
    private long windowStart;
    private volatile boolean stopped;

    /**
     * The transactions that ended in a window.
     *
     * @param perSecond transactions of all threads
     * @param p99Millis the 99th percentile of their durations; NaN if there were none
     */
    public record Result(double perSecond, double p99Millis) {}

    private ClosedLoop(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        windowStart = nanoTime.getAsLong();
    }

    /**
     * Starts the threads and returns at once.
     *
     * @param factory creates the threads
     * @param threads how many
     * @param nanoTime the clock
     * @param transaction returns when it has committed
     * @return the running load, which the caller must {@link #stop}
     */
    public static ClosedLoop start(ThreadFactory factory, int threads, LongSupplier nanoTime, Runnable transaction) {
        ClosedLoop load = new ClosedLoop(nanoTime);
        ExecutorService executor = Executors.newFixedThreadPool(threads, factory);
        for (int i = 0; i < threads; i++) {
            load.loops.add(executor.submit(() -> load.repeat(transaction)));
        }
        executor.shutdown();
        return load;
    }

    private void repeat(Runnable transaction) {
        while (!stopped) {
            long start = nanoTime.getAsLong();
            transaction.run();
            add(nanoTime.getAsLong() - start);
        }
    }

    private synchronized void add(long nanos) {
        durations.add(nanos);
    }

    /**
     * Ends the current window and starts the next.
     *
     * @return the transactions since the start or the previous call
     */
    public synchronized Result nextWindow() {
        long now = nanoTime.getAsLong();
        long[] sorted = durations.build().sorted().toArray();
        Result result = new Result(
                sorted.length * 1e9 / (now - windowStart),
                sorted.length == 0 ? Double.NaN : sorted[sorted.length * 99 / 100] / 1e6);
        durations = LongStream.builder();
        windowStart = now;
        return result;
    }

    /**
     * Stops the threads and waits for their last transactions.
     *
     * @throws ExecutionException if a transaction has failed, which ended its thread early
     * @throws InterruptedException if interrupted
     */
    public void stop() throws ExecutionException, InterruptedException {
        stopped = true;
        for (Future<?> loop : loops) {
            loop.get();
        }
    }
}
