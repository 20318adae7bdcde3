package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.spi.OutboxStore;
import org.jspecify.annotations.NullMarked;

/** Finds out whether the relay's pool can supply a working connection. Thread-safe. */
@NullMarked
public final class PoolProbe {

    /** The limit while the previous query was stuck too. */
    private static final long STILL_EXHAUSTED_NANOS = Duration.ofMillis(50).toNanos();

    private static final Duration TIMEOUT = Duration.ofMillis(300);

    /** A waiting claim probes every 100 ms. The thread outlasts that gap and then ends, so it needs no shutdown. */
    private static final long IDLE_MILLIS = 300;

    private final Runnable query;
    private final Executor thread;
    private final LongSupplier nanoClock;
    private final long timeoutNanos;
    private volatile boolean running;

    /** A pool with a short timeout of its own fails the query before it counts as stuck. */
    private volatile boolean failed;

    private boolean stuck;
    private long deadline;

    /** The pool counts as exhausted once the query has run for the timeout. */
    public PoolProbe(Runnable query, Executor thread, LongSupplier nanoClock, Duration timeout) {
        this.timeoutNanos = timeout.toNanos();
        this.query = query;
        this.thread = thread;
        this.nanoClock = nanoClock;
    }

    /** Probes a store's pool. The query has no channels, or a long poll would look like an exhausted pool. */
    public static PoolProbe of(OutboxStore store, WorkerThreads threads, LongSupplier nanoClock) {
        // Open Liberty keeps a closed connection until its context ends, so each query runs in a context of its own.
        Executor context = threads.parts();
        Runnable query = () -> ParentSpan.unsampled().run(() -> store.pending(Set.of()));
        // Queries never overlap, but one may start just before the previous query's thread is idle.
        Executor cachedThread = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_MILLIS, TimeUnit.MILLISECONDS, new SynchronousQueue<>(), threads.retrying());
        return new PoolProbe(() -> context.execute(query), cachedThread, nanoClock, TIMEOUT);
    }

    private boolean isAvailable() {
        try {
            query.run();
            return true;
        } catch (RuntimeException | Error e) {
            return false;
        }
    }

    /** Never blocks: one call starts the query in the background, and later ones see whether it is stuck or has failed. */
    public synchronized boolean isExhausted() {
        boolean justFailed = !running && failed && nanoClock.getAsLong() - deadline < timeoutNanos;
        if (!running) {
            running = true;
            deadline = nanoClock.getAsLong() + (stuck ? STILL_EXHAUSTED_NANOS : timeoutNanos);
            try {
                thread.execute(() -> {
                    failed = !isAvailable();
                    running = false;
                });
            } catch (RuntimeException e) {
                running = false; // A stopping server creates no threads.
            }
        }
        stuck = running && nanoClock.getAsLong() - deadline >= 0;
        return stuck || justFailed;
    }
}
